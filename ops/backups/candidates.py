"""Find the newest backup that can replace a damaged SQLite database."""

from collections.abc import Callable
from pathlib import Path

from django.conf import settings

from ops.backups import BackupError, sqlite
from ops.backups.archive import settings_in
from ops.backups.create import naming
from ops.backups.damage import check_database
from ops.backups.folders import own_folder
from ops.backups.restore import fitting, has_our_key
from ops.backups.retention import Backup, backups_in, by_preference


def list_candidates() -> list[Backup]:
    """Those of both folders, the best first. Of two copies, the local one comes first."""
    folders = filter(None, [settings.BACKUP_ROOT, settings.BACKUP_COPY])
    return by_preference(backup for folder in folders for backup in backups_in(Path(folder)))


def first_usable(backups: list[Backup], say: Callable[[str], None]) -> Backup | None:
    """``say`` gets a line for each one that is skipped. Raises BackupError if none can be examined."""
    root = Path(settings.BACKUP_ROOT)
    for backup in backups:
        with naming(root), own_folder(root) as folder:
            try:
                verify(backup.place, folder)
            except BackupError as error:
                say(f"Skipped {backup.place}: {error}")
            else:
                return backup
    return None


def verify(file: Path, folder: Path) -> None:
    """Its hashes are not enough: a backup of a damaged database may hold the damage."""
    with naming(file):
        is_local = file.parent == Path(settings.BACKUP_ROOT)
        if not (is_local or has_our_key(settings_in(file, settings.BACKUP_KEY))):
            raise BackupError("It belongs to another portal.")
        manifest = fitting(file, settings.BACKUP_KEY, folder)
        with sqlite.loaded(folder / sqlite.PART, folder, manifest["engine_version"]) as beside:
            found = check_database(Path(beside.name), pragma="integrity_check")
    if found.needs_restore:
        raise BackupError(f"The database in it {found.value}.")
