"""Registry of what follows when staff withdraw or restore a survey's published figures."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager

from accounts.models import User

Follower = Callable[[User], AbstractContextManager[None]]
_followers: list[Follower] = []


def register(follower: Follower) -> None:
    """``follower(by)`` is a context manager around the change, so that it can compare before and after."""
    _followers.append(follower)


@contextmanager
def followed(by: User) -> Iterator[None]:
    with ExitStack() as stack:
        for follower in _followers:
            stack.enter_context(follower(by))
        yield
