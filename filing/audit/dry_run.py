"""Dry run: perform an action, collect its audit entries, and roll it back."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from filing.audit.labels import kind_in_words, state_in_words


@dataclass(frozen=True)
class Change:
    """A line that the book would hold: what the object is called, and its state before and afterwards, in words."""

    kind: str
    name: str
    old: str
    new: str


@dataclass
class Rehearsal:
    """``refusals``: why it would not be done; then there are no changes."""

    changes: list[Change] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)


_heard: ContextVar[list[Change] | None] = ContextVar("heard", default=None)


def rehearse(act: Callable[[], Any]) -> Rehearsal:
    """Do it, listen, and roll it back. Whatever it locks is free again at the end of the page's own transaction."""
    found = Rehearsal()
    with hearing(found.changes), transaction.atomic():
        try:
            with transaction.atomic():
                act()
        except ValidationError as refusal:
            found.refusals = refusal.messages
            found.changes.clear()
        transaction.set_rollback(True)
    return found


@contextmanager
def hearing(changes: list[Change]) -> Iterator[None]:
    token = _heard.set(changes)
    try:
        yield
    finally:
        _heard.reset(token)


def hear(row: Any, old: str, new: str) -> None:
    """Called for each line of the book; nothing happens while nobody rehearses."""
    changes = _heard.get()
    if changes is not None:
        label = row._meta.label_lower
        states = [str(state_in_words(label, state)) for state in (old or "", new)]
        changes.append(Change(str(kind_in_words(label)), str(row), *states))
