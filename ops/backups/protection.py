"""The backups from before a restore or an upgrade, which retention spares for at least seven days.

It counts the days on which backups were made and compares no times, so a clock that jumps cannot end the protection.
"""

import datetime as dt
from pathlib import Path

from django.utils import timezone

from ops.backups.results import read_record, record

PROTECTED = "protected_backups"
DAYS = 7


def protect_backup(place: Path) -> Path:
    """Begin the backup's seven days, or begin them again. Returns ``place``."""
    save_days(read_days() | {place.name: [timezone.localdate().isoformat()]})
    return place


def count_backup_day(day: dt.date) -> None:
    """A protection ends once seven days lie between its first day and this one."""
    counted = {name: sorted({*days, day.isoformat()}) for name, days in read_days().items()}
    if counted:
        save_days({name: days for name, days in counted.items() if len(days) <= DAYS + 1})


def protected_names() -> set[str]:
    return set(read_days())


def read_days() -> dict[str, list[str]]:
    """The days counted so far, by the backup's name."""
    return dict(read_record(PROTECTED))


def save_days(days: dict[str, list[str]]) -> None:
    record(PROTECTED, list(days.items()))
