"""Backup retention: file names, the latest backup, and which old ones are deleted."""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import NamedTuple

from django.conf import settings
from django.utils import timezone

from core.system import remove_file
from ops.backups.on_request import requested_names
from ops.backups.protection import protected_names
from persian.jalali import to_jalali

_NAME = re.compile(r"portal-(\d{8}T\d{6})Z\.(?:tar|sealed)", re.ASCII)
_TIME = "%Y%m%dT%H%M%S"
FRESH = dt.timedelta(days=2)
LAST_REQUESTED = 2  # how many of a day's requested backups stay, besides its first
MINUTE = dt.timedelta(minutes=1)  # a name collision moves a timestamp slightly ahead


class Backup(NamedTuple):
    """One complete backup. An incomplete one never has a name of this kind."""

    time: dt.datetime
    size: int  # bytes
    place: Path


def last_backup() -> Backup | None:
    """The newest good backup, or None where there is none, or none that this process may see.

    One dated in the future was made while the clock was wrong: it says nothing about last night.
    """
    return max((backup for backup in backups_in(Path(settings.BACKUP_ROOT)) if not is_in_future(backup)), default=None)


def is_in_future(backup: Backup) -> bool:
    return backup.time >= dt.datetime.now(dt.UTC) + MINUTE


def by_preference(backups: Iterable[Backup]) -> list[Backup]:
    """For a restore: the newest first. Future ones come last, but count, because a power cut can set the clock back."""
    return sorted(backups, key=lambda backup: (not is_in_future(backup), backup.time), reverse=True)


def backups_in(folder: Path) -> list[Backup]:
    try:
        return sorted(Backup(time_of(path), path.stat().st_size, path) for path in folder.iterdir() if is_backup(path))
    except OSError:
        return []


def is_backup(path: Path) -> bool:
    return _NAME.fullmatch(path.name) is not None


def time_of(path: Path) -> dt.datetime:
    """When the backup of this name was begun."""
    found = _NAME.fullmatch(path.name)
    if found is None:
        raise ValueError(path.name)
    return dt.datetime.strptime(found[1], _TIME).replace(tzinfo=dt.UTC)


def name_at(moment: dt.datetime, *, is_sealed: bool) -> str:
    return f"portal-{moment.astimezone(dt.UTC):{_TIME}}Z.{'sealed' if is_sealed else 'tar'}"


def remove_outdated(folder: Path, newest: dt.datetime) -> list[str]:
    """Prune old backups and return any errors. ``newest`` was just made."""
    backups = backups_in(folder)
    old = outdated([backup.time for backup in backups], settings.BACKUP_KEEP, newest)
    old |= surplus_requested(backups, newest)
    protected = protected_names()
    try:
        for backup in backups:
            if backup.time in old and backup.place.name not in protected:
                remove_file(backup.place)
    except OSError as error:
        return [f"Old backups in {folder} could not be removed: {error.strerror or error}."]
    return []


def surplus_requested(backups: Sequence[Backup], newest: dt.datetime) -> set[dt.datetime]:
    """The times of each day's requested backups between its first and its last two. ``backups`` are sorted."""
    requested = requested_names()
    by_day = defaultdict(list)
    for backup in backups:
        if backup.place.name in requested and backup.time <= newest:
            by_day[timezone.localdate(backup.time)].append(backup.time)
    return {moment for times in by_day.values() for moment in times[1:-LAST_REQUESTED]}


def outdated(times: Iterable[dt.datetime], rule: Sequence[int], newest: dt.datetime) -> set[dt.datetime]:
    """The backups to prune. The newest of each of the rule's last days, weeks and months is retained.

    Days, weeks from Saturday on, and Jalali months, all in Tehran. Days without a backup do not count. All of the last
    two days stay: one may have been made before a step that may need undoing. What is later than ``newest``, the one
    just made, comes from a wrong clock, then or now: it stays, and takes the place of no other.
    """
    newest_first = sorted((moment for moment in times if moment <= newest), reverse=True)
    kept = {moment for moment in newest_first if newest - moment < FRESH}
    for period, count in zip((_day, _week, _month), rule, strict=True):
        kept |= _newest_of_each(newest_first, period, count)
    return set(newest_first) - kept


def _newest_of_each(
    newest_first: Iterable[dt.datetime], period: Callable[[dt.date], object], count: int
) -> set[dt.datetime]:
    newest: dict[object, dt.datetime] = {}
    for moment in newest_first:
        newest.setdefault(period(timezone.localdate(moment, timezone.get_default_timezone())), moment)
    return set(list(newest.values())[:count])


def _day(day: dt.date) -> object:
    return day


def _week(day: dt.date) -> object:
    return (day.toordinal() + 1) // 7  # day 6 of the calendar was a Saturday


def _month(day: dt.date) -> object:
    return to_jalali(day)[:2]
