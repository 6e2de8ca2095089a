"""Dry run: perform an action, collect its audit entries, and roll it back."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from core.refusals import BlockedError
from filing.audit.labels import kind_in_words, state_in_words


@dataclass(frozen=True)
class Change:
    """A would-be audit entry: the object's name and its old and new state labels."""

    kind: str
    name: str
    old: str
    new: str


@dataclass
class Rehearsal:
    """The result of a dry run. If there are ``refusals``, there are no changes; ``url`` leads to their cause."""

    changes: list[Change] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)
    url: str = ""


_heard: ContextVar[list[Change] | None] = ContextVar("heard", default=None)


def rehearse(act: Callable[[], Any]) -> Rehearsal:
    """Run ``act``, collect its audit entries and roll back. Locks last at most until the outer transaction ends."""
    found = Rehearsal()
    with hearing(found.changes), transaction.atomic():
        try:
            with transaction.atomic():
                act()
        except ValidationError as refusal:
            found.refusals = refusal.messages
            found.url = refusal.url if isinstance(refusal, BlockedError) else ""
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


def report(change: Change) -> None:
    """Add a consequence that no audit entry spells out; does nothing outside a dry run."""
    if (changes := _heard.get()) is not None:
        changes.append(change)


def hear(row: Any, old: str, new: str) -> None:
    """Called for each audit entry; does nothing outside a dry run."""
    changes = _heard.get()
    if changes is not None:
        label = row._meta.label_lower
        states = [str(state_in_words(label, state)) for state in (old or "", new)]
        changes.append(Change(str(kind_in_words(label)), str(row), *states))
