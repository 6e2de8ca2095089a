"""Access to the cluster's row for the packages below its model: its modules, lists, logo and accent colour."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

Reader = Callable[[], Any]
_storage: list[Reader] = []
_scoped: ContextVar[Reader | None] = ContextVar("cluster_settings", default=None)


def register_storage(read: Reader) -> None:
    """``read()`` gives the row from the database, or None. The app that stores it calls this in ``ready()``."""
    _storage[:] = [read]


@contextmanager
def read_from(read: Reader) -> Iterator[None]:
    """Within the block, take the row from ``read``, which should cache it. Every request runs in such a block."""
    token = _scoped.set(read)
    try:
        yield
    finally:
        _scoped.reset(token)


def cluster() -> Any:
    """None in a portal that has no cluster yet. Outside a ``read_from`` block it costs one query."""
    return (_scoped.get() or _storage[0])()
