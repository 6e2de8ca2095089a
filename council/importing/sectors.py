"""What an import offers for a sector that the cluster does not have."""

from django.utils.translation import gettext_lazy as _

from spreadsheets.importing.spec import AddLink

# An import creates no sector itself, because a sector is public at once.
ADD_SECTOR = AddLink(_("Add a sector that is not listed"), "admin:council_section_add", "council.add_section")
