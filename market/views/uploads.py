"""A file survives a form that comes back with an error. The page offers it again as the checkbox ``kept``."""

import datetime as dt
from contextlib import suppress
from pathlib import PurePath
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.db.models import ProtectedError
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from filing.file_types import TYPES
from filing.made import remove_made
from filing.models import StoredFile
from filing.uploads import store_file
from market.domain.needs.sealed import UNSENT_BID, unsent_bid_files

RETAINED_FOR = dt.timedelta(days=1)


def retained_file(data: Any, by: User) -> StoredFile | None:
    """The person's own recent upload that the posted form refers to. Raises ValidationError if it has expired."""
    if not data.get("kept"):
        return None
    own = StoredFile.objects.filter(uploaded_by=by, uploaded_at__gte=timezone.now() - RETAINED_FOR)
    with suppress(ValidationError):
        found: StoredFile | None = own.filter(pk=forms.UUIDField().clean(data["kept"])).first()
        if found:
            return found
    raise ValidationError(_("The file you chose earlier is no longer stored. Choose it again."), code="expired")


def as_upload(file: StoredFile) -> ContentFile[bytes]:
    with default_storage.open(file.path) as content:
        return ContentFile(content.read(), name=file.name)


def retain_bid_file(upload: Any, by: User) -> StoredFile:
    """Store the file of a bid that was not accepted, under a name that hides it from staff. Raises ValidationError."""
    suffix = PurePath(upload.name).suffix
    upload.seek(0)
    upload.name = UNSENT_BID + (suffix if suffix.lower() in TYPES else "")
    file: StoredFile = store_file(upload, by=by)
    return file


def remove_unsent_bid_files() -> None:
    """Scheduled job. A bid that is sent gets its own copy."""
    for file in StoredFile.objects.filter(unsent_bid_files(), uploaded_at__lt=timezone.now() - RETAINED_FOR):
        with suppress(ProtectedError):  # somebody attached a file of this name elsewhere
            remove_made([file])
