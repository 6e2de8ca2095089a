"""The switch that lets released formats keep their bytes when the writers improve.

By default, Latin phrases and dates get Word runs of their own, pasted signs are printed, and whole amounts have no
decimal point in a workbook. Annual reports before schema 12, closing reports before format 7, minutes before format 4
and certificates before format 3 were released without these.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_is_legacy = ContextVar("legacy typography", default=False)


@contextmanager
def legacy_typography(*, when: bool) -> Iterator[None]:
    """Texts must be prepared inside it, too."""
    token = _is_legacy.set(when)
    try:
        yield
    finally:
        _is_legacy.reset(token)


def is_legacy_typography() -> bool:
    return _is_legacy.get()
