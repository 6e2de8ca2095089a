"""Backups beside a database without data. An empty portal's backups would become the newest, and push them out."""

import json
from collections.abc import Iterable
from pathlib import Path

from django.conf import settings
from django.db import connection

from core.command_name import COMMAND
from core.system import quote
from ops.backups import BackupError, sqlite
from ops.backups.archive import MANIFEST, parts
from ops.backups.retention import Backup, backups_in, by_preference

FIRST_TABLES = ("accounts_user", "council_cluster")  # a portal without a row in either has no data
AFRESH = "For a new portal, use another folder."


def find_backup_with_data(folders: Iterable[str | Path], key: str) -> Backup | None:
    """The newest one. A portal that ran before its setup was finished has backups without data."""
    backups = by_preference(backup for folder in folders if folder for backup in backups_in(Path(folder)))
    return next((backup for backup in backups if may_hold_data(backup.place, key)), None)


def may_hold_data(file: Path, key: str) -> bool:
    """One that cannot be read may."""
    try:
        for name, content in parts(file, key):
            if name == MANIFEST:
                rows = json.loads(b"".join(content))["rows"]
                return any(rows.get(table) for table in FIRST_TABLES)
    except BackupError, OSError, ValueError:
        return True
    return True


def restore_command(backup: Backup) -> str:
    return f"{COMMAND} restore {quote(str(backup.place))}"


def describe_lost_data() -> str:
    """Why the portal must not go on with its database. Empty if that has data, or no backup has."""
    folders = [settings.BACKUP_ROOT, settings.BACKUP_COPY]
    has_backups = any(backups_in(Path(folder)) for folder in folders if folder)
    if not has_backups or has_first_rows():
        return ""
    backup = find_backup_with_data(folders, settings.BACKUP_KEY)
    if backup is None:
        return ""
    return (
        "The database is missing or empty, but there are backups. Nothing was changed. "
        f"To restore the newest, run: {restore_command(backup)}\n{AFRESH}"
    )


def has_first_rows() -> bool:
    """Needs no loaded apps, and does not create a missing SQLite file."""
    is_missing = connection.vendor == "sqlite" and not sqlite.has_data()
    if is_missing:
        return False
    with connection.cursor() as cursor:
        for table in set(FIRST_TABLES) & set(connection.introspection.table_names(cursor)):
            cursor.execute(f"SELECT 1 FROM {table} LIMIT 1")  # noqa: S608  (our own names)
            if cursor.fetchone():
                return True
    return False
