"""The log line that tells a hosted office how to go back to a backup. Needs no settings."""

from pathlib import Path

from ops.backups.retention import backups_in, by_preference
from ops.hosting import records


def newest_backup() -> Path | None:
    """By its name alone. A restore verifies it before it changes anything."""
    backups = by_preference(backups_in(records.backup_folder()))
    return backups[0].place if backups else None


def restore_advice(backup: Path | None) -> str:
    if backup is None:
        return "To go on from a backup, upload it, and set RESTORE to a file name that was not restored before."
    goal = "To go back to the newest backup, and lose what was entered since,"
    if backup.parent != records.backup_folder():
        return f"{goal} copy {backup} to a new name in {records.backup_folder()}, and set RESTORE to that name."
    if backup.name in records.restored_names():
        return f"{goal} copy {backup.name} to a new name, because it was restored before, and set RESTORE to that name."
    return f"{goal} set RESTORE={backup.name}"
