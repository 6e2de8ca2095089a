"""``Reading``, the result of a health check, and the monitor's stored state."""

import datetime as dt
from collections.abc import Callable
from dataclasses import dataclass, field

from django.utils.functional import Promise

from ops.monitoring.shared_state import Note
from persian.jalali import format_moment

LOOKS = Note("looks", 16 * 1024)  # the watcher's memory
MINUTE, HOUR = 60, 3600
TWICE = 45  # seconds: so long it must last, which is until the watcher's second look

Words = str | Promise


@dataclass(frozen=True)
class Reading:
    """One measure as it stands now. ``say`` is called in the language of whoever reads it."""

    name: str
    title: Words
    say: Callable[[], str]
    is_wrong: bool
    advice: Words = ""
    command: str = ""  # to type on a machine that was set up as docs/operations.md says
    figures: dict[str, float] = field(default_factory=dict)  # for machines, by their names there
    url: Words = ""  # the desk's list of what is meant; lazy, because to know all addresses takes a second
    patience: float = 0  # seconds that it must last before anybody is told
    because: frozenset[str] = frozenset()  # other measures: while one of them is wrong, this follows from it
    is_known: bool = True  # False: nothing was checked yet, so it is not shown as working


def moment_of(seconds: float) -> str:
    return format_moment(dt.datetime.fromtimestamp(seconds, dt.UTC))
