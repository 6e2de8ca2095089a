"""A member's logo. It is public only while the member is listed in the directory."""

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from filing.models import StoredFile
from filing.public_images import LOGO_PIXELS, store_image
from filing.services import record_change
from members.models import Firm
from members.services.directory import publish_firm
from members.services.profile import CLOSED
from members.services.states import lock_firm


@transaction.atomic
def set_logo(*, firm: Firm, upload: UploadedFile | None, by: User) -> None:
    """Replace the logo, or remove it with ``upload=None``. Raises ValidationError."""
    firm = lock_firm(firm)
    if firm.state in CLOSED:
        text = _("The profile cannot be edited while your application is under review or after the firm has left.")
        raise ValidationError(text, code="wrong_state")
    firm.logo = store_image(upload, by=by, longest_side=LOGO_PIXELS, is_sample=firm.is_sample) if upload else None
    firm.save(update_fields=["logo"])
    publish_firm(firm)
    record_change(firm, by=by, old=firm.state, new=firm.state, why="logo changed" if upload else "logo removed")


def logos_of(records: list[Firm]) -> list[StoredFile]:
    """Every logo that these records have ever had."""
    used = Firm.history.filter(id__in=[record.pk for record in records]).values("logo_id")
    return list(StoredFile.objects.filter(pk__in=used))
