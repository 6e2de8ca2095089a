"""The registry of message kinds. Each app declares its kinds in its module ``message_kinds``."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cache
from typing import Any, Protocol

from django.utils.module_loading import autodiscover_modules

from core import modules

type Check = Callable[[Any], bool]  # takes a ``Message``, whose module imports this one


class Queued(Protocol):
    """The fields of a message by which its checks are found."""

    @property
    def kind_name(self) -> str: ...

    @property
    def key(self) -> str: ...


@dataclass(frozen=True)
class Kind:
    """What a message is for, whether staff may read it, and whether it is still to be sent."""

    name: str
    label: Any
    staff_readable: bool = False
    check: Check | None = None


_kinds: dict[str, Kind] = {}
_legacy_checks: dict[str, Check] = {}


def register(name: str, label: Any, *, staff_readable: bool = False, check: Check | None = None) -> Kind:
    """Declare a kind. ``name`` is stored with each message, so it never changes: ``notices.invitation``.

    ``staff_readable``: staff see recipient, subject, text and key in the outbox; otherwise the delivery state only.
    ``check(message)`` runs just before each attempt to send. If it returns False, the message is dropped.
    """
    if name in _kinds:
        raise ValueError(f"The message kind {name} is already registered.")
    _kinds[name] = Kind(name, label, staff_readable, check)
    return _kinds[name]


def register_legacy(pattern: str, check: Check) -> None:
    """A check for messages that release 0.2.0 queued without a kind, and whose key begins with this pattern."""
    _legacy_checks[pattern] = check


def still_applies(message: Queued) -> bool:
    if not modules.allows("message_kinds", message.kind_name):
        return False
    if kind := find(message.kind_name):
        return kind.check is None or kind.check(message)
    return all(check(message) for pattern, check in _legacy_checks.items() if re.match(pattern, message.key))


@cache
def discover() -> None:
    """Import every app's declarations on first use, so that they add nothing to the start of a process."""
    autodiscover_modules("notifications.message_kinds", "message_kinds")


def registered() -> dict[str, Kind]:
    discover()
    return dict(_kinds)


def find(name: str) -> Kind | None:
    """None for a message that was queued before kinds existed."""
    discover()
    return _kinds.get(name)


def readable_names() -> list[str]:
    return [kind.name for kind in registered().values() if kind.staff_readable]
