"""Which backups the admin hands out, and whether a recent one has left the disk."""

import datetime as dt
import io
from functools import lru_cache
from pathlib import Path
from typing import BinaryIO

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from core.hosting import is_hosted
from filing.services import record_change
from ops.backups.encryption import HEADER, fits, is_sealed
from ops.backups.results import read_record, record, remove_record
from ops.backups.retention import MINUTE, Backup, backups_in

DOWNLOADED = "downloaded_backup"
DOWNLOAD_EVERY = dt.timedelta(days=14)


def is_downloadable(backup: Backup) -> bool:
    """Only what the present key opens, because that is the one on paper.

    A plain backup would give a stolen session the secret key and all private messages.
    """
    if not (is_hosted() and settings.BACKUP_KEY):
        return False
    try:
        with backup.place.open("rb") as file:
            return opens_header(settings.BACKUP_KEY, file.read(HEADER))
    except OSError:  # pruned since it was listed, or another user's
        return False


@lru_cache(maxsize=256)
def opens_header(key: str, header: bytes) -> bool:
    """Cached, because trying a key takes a tenth of a second for each backup in the list."""
    start = io.BytesIO(header)
    return len(header) == HEADER and is_sealed(start) and fits(key, start)


def download_backup(*, name: str, by: User) -> BinaryIO:
    """Open the backup of this name, and write the audit entry. Raises ValidationError."""
    backup = next((one for one in backups_in(Path(settings.BACKUP_ROOT)) if one.place.name == name), None)
    if backup is None or not is_downloadable(backup):
        raise ValidationError(_("This backup cannot be downloaded. Make a new one."), code="not_offered")
    with transaction.atomic():
        record_change(by, by=by, old="", new="backup downloaded", why=name)
        file = backup.place.open("rb")
    known = recent_download()
    if is_recent(backup.time) and (known is None or known < backup.time):
        record(DOWNLOADED, [backup.time.timestamp()])
    return file


def recent_download() -> dt.datetime | None:
    """When the newest backup that was asked for was made, if that is recent. Only the browser knows if it arrived."""
    values = read_record(DOWNLOADED)
    made = dt.datetime.fromtimestamp(values[0], dt.UTC) if values else None
    return made if made and is_recent(made) else None


def is_recent(made: dt.datetime) -> bool:
    """A time in the future comes from a wrong clock, and says nothing."""
    return -MINUTE < timezone.now() - made < DOWNLOAD_EVERY


def forget_download() -> None:
    """After a restore, what was downloaded holds other data."""
    remove_record(DOWNLOADED)
