"""Apps that store a copy of a sector's name or ID update it when staff change or delete the sector."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager

from django.db import transaction

from council.models import Section

Handler = Callable[[list[int]], AbstractContextManager[None]]
_handlers: dict[str, Handler] = {}


def register(name: str, handler: Handler) -> None:
    """Called in ``AppConfig.ready()``. ``handler(section_ids)`` is a context manager around the change."""
    _handlers[name] = handler


@contextmanager
def changing(sections: Iterable[Section]) -> Iterator[None]:
    ids = [section.pk for section in sections]
    with transaction.atomic(), ExitStack() as stack:
        for handler in _handlers.values():
            stack.enter_context(handler(ids))
        yield
