"""Keeps values that were copied from a decision's date in step when that date is corrected."""

import datetime as dt
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from accounts.models import User
from council.models import Decision


@dataclass(frozen=True)
class DateChange:
    """A corrected date of adoption. ``decision.adopted_on`` is already saved as ``new``."""

    decision: Decision
    old: dt.date
    new: dt.date
    reason: str
    by: User


Follower = Callable[[DateChange], Iterable[str]]
_followers: dict[str, Follower] = {}


def register(name: str, follower: Follower) -> None:
    """``follower(change)`` updates its app's copies and returns one sentence for each, for the preview.

    It runs in the correcting transaction, which a preview rolls back, so it must only write to the database. A
    ValidationError refuses the whole correction. Called in ``AppConfig.ready()``.
    """
    _followers[name] = follower


def follow(change: DateChange) -> list[str]:
    """Run every follower in the order of registration."""
    return [line for follower in _followers.values() for line in follower(change)]
