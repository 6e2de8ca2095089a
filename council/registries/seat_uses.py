"""Records of higher apps that name their author by a seat, and so lock it."""

import datetime as dt
from collections.abc import Callable, Iterable

from council.models import Seat

Finder = Callable[[Seat], Iterable[dt.date]]
_finders: dict[str, Finder] = {}


def register(name: str, finder: Finder) -> None:
    """``finder(seat)`` returns the days of its term on which such records were made. Call it in ``ready()``."""
    _finders[name] = finder


def find_days(seat: Seat) -> set[dt.date]:
    return {day for finder in _finders.values() for day in finder(seat)}
