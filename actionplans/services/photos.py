"""Showing public evidence as a photo."""

from django.core.exceptions import ValidationError
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import Evidence
from filing.models import StoredFile
from filing.public_images import store_image
from filing.services import record_change

THUMBNAIL_PIXELS = 720


def make_thumbnail(file: StoredFile, *, by: User) -> StoredFile:
    """A small copy without camera data. Raises ValidationError for a file that is no picture, or is missing."""
    try:
        with default_storage.open(file.path) as content:
            upload = SimpleUploadedFile(file.name, content.read())
    except FileNotFoundError as error:
        raise ValidationError(_("The file does not exist or cannot be read.")) from error
    return store_image(upload, by=by, longest_side=THUMBNAIL_PIXELS, is_sample=file.is_sample)


@transaction.atomic
def set_photo(*, evidence: Evidence, thumbnail: StoredFile | None, by: User) -> None:
    """Show evidence as a photo, or with None as a link only. Pages wait until it is public and its report verified."""
    held = Evidence.objects.select_for_update().get(pk=evidence.pk)
    if bool(held.thumbnail_id) != bool(thumbnail):
        held.copies().update(thumbnail=thumbnail)
        new = "photo shown" if thumbnail else "photo removed"
        record_change(held.entry or held.reading, by=by, old="", new=new, why=held.caption)
