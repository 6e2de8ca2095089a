"""Whether the disk is full: from an error that was raised, or from the free space under the database."""

import errno
import shutil
import sqlite3
from pathlib import Path

from django.conf import settings

from core.paths import data_folder

LOCAL = {"", "localhost", "127.0.0.1", "::1"}
DEBIAN_POSTGRES = Path("/var/lib/postgresql")
FULL_BELOW = 1024 * 1024  # bytes
POSTGRES_DISK_FULL = "53100"
LXML_DISK_FULL = "IO_ENOSPC"  # openpyxl writes its sheets through lxml
NO_TEMPORARY_FOLDER = "No usable temporary directory"


def is_disk_full(error: BaseException | None) -> bool:
    """Also if a library raised its own error in place of the disk's, as XlsxWriter does."""
    if error is None:
        return False
    return (
        reports_full_disk(error) or lacks_temporary_folder(error) or is_disk_full(error.__cause__ or error.__context__)
    )


def reports_full_disk(error: BaseException) -> bool:
    return (
        getattr(error, "errno", None) in {errno.ENOSPC, errno.EDQUOT}
        or getattr(error, "sqlite_errorcode", 0) & 0xFF == sqlite3.SQLITE_FULL
        or getattr(error, "sqlstate", "") == POSTGRES_DISK_FULL
        or (type(error).__module__ == "lxml.etree" and str(error) == LXML_DISK_FULL)
    )


def lacks_temporary_folder(error: BaseException) -> bool:
    """Before its first temporary file, Python tries to write to several folders, and hides why that failed."""
    is_without_folder = isinstance(error, FileNotFoundError) and NO_TEMPORARY_FOLDER in str(error)
    return is_without_folder and shutil.disk_usage(existing(data_folder())).free < FULL_BELOW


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
