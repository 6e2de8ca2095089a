"""The firms, institutions, networks and seats that an account acts for, or once did."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from accounts.models import User


@dataclass(frozen=True)
class Affiliation:
    """One that has yet to begin has not ended."""

    name: str
    has_ended: bool


_providers: dict[str, Callable[[User], Iterable[Affiliation]]] = {}


def register(name: str, provider: Callable[[User], Iterable[Affiliation]]) -> None:
    """Called in ``AppConfig.ready()``."""
    _providers[name] = provider


def current(user: User) -> list[str]:
    return sorted({one.name for one in _find(user) if not one.has_ended})


def ended(user: User) -> list[str]:
    """Includes those that the account has since returned to."""
    return sorted({one.name for one in _find(user) if one.has_ended})


def _find(user: User) -> list[Affiliation]:
    return [one for provider in _providers.values() for one in provider(user)]
