"""Plain replacements for retired helpers, reached through their old names in ``compat.moved``."""

from collections.abc import Callable, Iterable
from functools import wraps
from typing import Any

FRESH_FOR = 60  # seconds; the portal now uses the setting PAGE_CACHE_SECONDS


def do_nothing() -> None:
    """Replaces the functions that patched a library to save memory."""


def prepared(make: Callable[..., Iterable[Any]]) -> Callable[..., list[Any]]:
    """Decorate a function that returns a queryset, so that it returns the rows as a list."""

    @wraps(make)
    def rows(*arguments: Any) -> list[Any]:
        return list(make(*arguments))

    return rows
