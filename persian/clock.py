"""The time that services record. It is the real time, except while sample history is loaded."""

import datetime as dt
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from django.utils import timezone

_backdated: ContextVar[dt.datetime | None] = ContextVar("backdated", default=None)


def now() -> dt.datetime:
    return _backdated.get() or timezone.now()


@contextmanager
def backdated(moment: dt.datetime) -> Iterator[None]:
    """Inside the block ``now()`` and ``jalali.today()`` give this moment, or the real time if that is earlier."""
    token = _backdated.set(min(moment, timezone.now()))
    try:
        yield
    finally:
        _backdated.reset(token)
