"""The log line that tells a hosted office how to go back to a backup. Needs no settings."""

from pathlib import Path

from ops.backups.retention import backups_in, by_preference
from ops.hosting import records

NO_BACKUP = "To go on from a backup, upload it, and set RESTORE to a file name that was not restored before."
FALLBACKS = 3


def advise_by_name() -> str:
    """Verifies nothing, so it names others too. A restore verifies its file before it changes anything."""
    places = [backup.place for backup in by_preference(backups_in(records.backup_folder()))]
    if not places:
        return NO_BACKUP
    earlier = ", ".join(place.name for place in places[1 : FALLBACKS + 1])
    advice = f"To go back to the newest backup, and lose what was entered since, {restore_step(places[0])}"
    return f"{advice}\nIf that file is refused, try: {earlier}" if earlier else advice


def restore_step(backup: Path) -> str:
    if backup.parent != records.backup_folder():
        return f"copy {backup} to a new name in {records.backup_folder()}, and set RESTORE to that name."
    if backup.name in records.restored_names():
        return f"copy {backup.name} to a new name, because it was restored before, and set RESTORE to that name."
    return f"set RESTORE={backup.name}"
