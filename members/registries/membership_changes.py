"""Registry of what follows when staff correct a joining date or undo an admission."""

from collections.abc import Callable

from accounts.models import User
from members.models import Firm

Follower = Callable[[Firm, User], None]
_followers: list[Follower] = []


def register(follower: Follower) -> None:
    """``follower(firm, by)`` runs once the firm is saved. It may refuse the step with a ValidationError."""
    _followers.append(follower)


def follow(firm: Firm, by: User) -> None:
    for follower in _followers:
        follower(firm, by)
