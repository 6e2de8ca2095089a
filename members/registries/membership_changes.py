"""Registry of what follows when staff change the dates of a membership or undo an admission."""

import datetime as dt
from collections.abc import Callable, Iterable
from enum import Enum, auto

from accounts.models import User
from members.models import Firm


class Change(Enum):
    LEAVING = auto()
    REJOINING = auto()
    SUSPENSION = auto()  # or its lifting


Follower = Callable[[Firm, User], None]
_followers: list[Follower] = []
DateFollower = Callable[[Firm, User, dt.date, dt.date], Iterable[str]]
_date_followers: dict[Change, list[DateFollower]] = {change: [] for change in Change}


def register(follower: Follower) -> None:
    """``follower(firm, by)`` runs once the firm is saved. It may refuse the step with a ValidationError."""
    _followers.append(follower)


def follow(firm: Firm, by: User) -> None:
    for follower in _followers:
        follower(firm, by)


def register_dates(change: Change, follower: DateFollower) -> None:
    """``follower(firm, by, first, last)`` runs when that kind of date has changed the membership between those days.

    It gives a sentence for staff about each thing that it changed, and may refuse with a ValidationError.
    """
    _date_followers[change].append(follower)


def follow_dates(change: Change, firm: Firm, by: User, old: dt.date, new: dt.date) -> list[str]:
    first, last = sorted([old, new])
    return [effect for follower in _date_followers[change] for effect in follower(firm, by, first, last)]
