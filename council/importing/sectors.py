"""Sectors that a file names and the cluster lacks."""

from collections.abc import Iterable

from django.utils.translation import gettext_lazy as _

from council.models import Section
from council.services.new_records import add_sector
from spreadsheets.importing.additions import Addable, name_key

ADD_SECTOR = Addable(Section, add_sector, _("“%(name)s” will be added as a new sector. Its name is public."))


def find_sector(name: str, sectors: Iterable[Section]) -> Section | None:
    return next((one for one in sectors if name_key(name) in map(name_key, (one.name, one.name_en))), None)
