"""Lookups about the user that the providers of the account page share. Elsewhere they are not cached."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any

_results: ContextVar[dict[object, Any]] = ContextVar("shared lookups")


@contextmanager
def sharing_lookups() -> Iterator[None]:
    token = _results.set({})
    try:
        yield
    finally:
        _results.reset(token)


def shared_lookup[Result](lookup: Callable[..., Result]) -> Callable[..., Result]:
    @wraps(lookup)
    def cached(user: object) -> Result:
        results = _results.get({})
        if (lookup, user) not in results:
            results[lookup, user] = lookup(user)
        result: Result = results[lookup, user]
        return result

    return cached
