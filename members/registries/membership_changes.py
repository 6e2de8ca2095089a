"""Registry of what follows when staff change the dates of a membership or undo an admission."""

import datetime as dt
from collections.abc import Callable, Iterable

from accounts.models import User
from members.models import Firm

Follower = Callable[[Firm, User], None]
_followers: list[Follower] = []
DepartureFollower = Callable[[Firm, User, dt.date, dt.date], Iterable[str]]
_departure_followers: list[DepartureFollower] = []


def register(follower: Follower) -> None:
    """``follower(firm, by)`` runs once the firm is saved. It may refuse the step with a ValidationError."""
    _followers.append(follower)


def follow(firm: Firm, by: User) -> None:
    for follower in _followers:
        follower(firm, by)


def register_departure(follower: DepartureFollower) -> None:
    """``follower(firm, by, first, last)`` runs when a leaving date has changed the membership between those days.

    It gives a sentence for staff about each thing that it changed, and may refuse with a ValidationError.
    """
    _departure_followers.append(follower)


def follow_departure(firm: Firm, by: User, old: dt.date, new: dt.date) -> list[str]:
    first, last = sorted([old, new])
    return [effect for follower in _departure_followers for effect in follower(firm, by, first, last)]
