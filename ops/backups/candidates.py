"""Find the backups that can replace a damaged SQLite database."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

from django.conf import settings

from ops.backups import BackupError, sqlite
from ops.backups.archive import settings_in
from ops.backups.create import OF_DAMAGED, naming
from ops.backups.folders import own_folder
from ops.backups.restore import fitting
from ops.backups.retention import Backup, backups_in, by_preference
from ops.backups.settings_file import has_our_key
from ops.disk_space import is_disk_full


class Candidate(NamedTuple):
    backup: Backup
    is_of_damaged: bool  # it may lack entries, although nothing shows it


def list_backups() -> list[Backup]:
    """Those of both folders, the best first. Of two copies, the local one comes first."""
    folders = filter(None, [settings.BACKUP_ROOT, settings.BACKUP_COPY])
    return by_preference(backup for folder in folders for backup in backups_in(Path(folder)))


def find_usable(backups: list[Backup], say: Callable[[str], None]) -> Iterator[Candidate]:
    """``say`` gets a line for each one that is skipped. Raises BackupError if they cannot be examined."""
    root = Path(settings.BACKUP_ROOT)
    for backup in backups:
        with naming(root), own_folder(root) as folder:
            try:
                is_of_damaged = verify(backup.place, folder)
            except BackupError as error:
                if is_disk_full(error):
                    raise BackupError("The disk is full. Free some space, and start again.") from error
                say(f"Skipped {backup.place}: {error}")
                continue
        yield Candidate(backup, is_of_damaged)


def verify(file: Path, folder: Path) -> bool:
    """Returns whether it was made of a damaged database. Its hashes are not enough, since it may hold the damage."""
    with naming(file):
        is_local = file.parent == Path(settings.BACKUP_ROOT)
        if not (is_local or has_our_key(settings_in(file, settings.BACKUP_KEY))):
            raise BackupError("It belongs to another portal.")
        manifest = fitting(file, settings.BACKUP_KEY, folder)
        is_of_damaged = bool(manifest.get(OF_DAMAGED))
        with sqlite.loaded(folder / sqlite.PART, folder, manifest["engine_version"]) as beside:
            if beside.is_damaged():
                raise BackupError("The database in it is damaged.")
            if is_of_damaged and beside.has_orphans():
                raise BackupError("The damage has cost it some entries.")
    return is_of_damaged
