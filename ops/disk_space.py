"""Whether the disk is full: from an error that was raised, or from the free space under the database."""

import errno
import shutil
import sqlite3
from pathlib import Path

from django.conf import settings

LOCAL = {"", "localhost", "127.0.0.1", "::1"}
DEBIAN_POSTGRES = Path("/var/lib/postgresql")
FULL_BELOW = 1024 * 1024  # bytes
POSTGRES_DISK_FULL = "53100"


def is_disk_full(error: BaseException | None) -> bool:
    cause = (error and error.__cause__) or error
    return (
        getattr(cause, "errno", None) in {errno.ENOSPC, errno.EDQUOT}
        or getattr(cause, "sqlite_errorcode", 0) & 0xFF == sqlite3.SQLITE_FULL
        or getattr(cause, "sqlstate", "") == POSTGRES_DISK_FULL
    )


def is_database_disk_full() -> bool:
    folder = database_folder()
    return folder is not None and shutil.disk_usage(folder).free < FULL_BELOW


def database_folder() -> Path | None:
    """The SQLite file's folder, or Debian's for a PostgreSQL on this machine. Other servers watch their own disks."""
    values = settings.DATABASES["default"]
    if values["ENGINE"].endswith("sqlite3"):
        return existing(Path(values["NAME"]).parent)
    is_here = values["HOST"] in LOCAL or values["HOST"].startswith("/")
    return DEBIAN_POSTGRES if is_here and DEBIAN_POSTGRES.is_dir() else None


def existing(folder: Path) -> Path:
    """The folder, or before its first use the one in which it will be made."""
    return next(one for one in (folder, *folder.absolute().parents) if one.is_dir())
