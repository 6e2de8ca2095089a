"""``Reading``, the result of a health check, and the monitor's stored state."""

import datetime as dt
from collections.abc import Callable
from dataclasses import dataclass, field

from django.utils.functional import Promise

from ops.monitoring.shared_state import Note
from persian.jalali import format_moment

LOOKS = Note("looks", 16 * 1024)  # the monitor's saved state
MAY_LOOK = "post.view_setaside"  # the permission to view failed jobs
MINUTE = 60
HOUR = 3600
TWICE = 45  # seconds; long enough for a second monitor run

Words = str | Promise


@dataclass(frozen=True)
class Reading:
    """A health check's result. ``say`` is called in the reader's language."""

    name: str
    title: Words
    say: Callable[[], str]
    is_wrong: bool
    advice: Words = ""
    command: str = ""  # to type on a machine that was set up as docs/operations/installation.md says
    figures: dict[str, float] = field(default_factory=dict)  # Prometheus metrics by name
    url: Words = ""  # the related admin page; lazy, because loading the URLconf takes a second
    patience: float = 0  # seconds of failure before an alert
    because: frozenset[str] = frozenset()  # checks whose failure explains this one
    is_known: bool = True  # False: nothing was checked yet, so it is not shown as working


def moment_of(seconds: float) -> str:
    return format_moment(dt.datetime.fromtimestamp(seconds, dt.UTC))
