"""Other names at a person's addresses. Colleagues share an office's email, and a family shares a mobile number.

An erasure takes the records that bear the person's name, and those under a name that staff confirmed as theirs.
A record that stays keeps its messages.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet

from accounts.models import User
from persian.names import is_same_name
from post.models import Message


@dataclass(frozen=True)
class NamedRecord:
    """The name on a record, and the condition that finds the messages about it."""

    name: str
    messages: Q | None = None


Finder = Callable[[Collection[str], User | None], Iterable[NamedRecord]]
_finders: list[Finder] = []


def register(finder: Finder) -> None:
    """``finder(addresses, user)`` gives an app's records at these addresses. Call it in ``ready()``.

    ``user``: the account that is being erased, or None for a learner.
    """
    _finders.append(finder)


def find_records(addresses: Collection[str], user: User | None) -> Iterator[NamedRecord]:
    for finder in _finders:
        yield from finder(addresses, user)


def other_names(user: User, addresses: Collection[str]) -> list[str]:
    """Those that an account's erasure must ask about."""
    return differing(user.full_name, find_records(addresses, user))


def differing(name: str, records: Iterable[NamedRecord]) -> list[str]:
    return sorted({record.name for record in records if not is_among(record.name, [name])})


def messages_of_others(addresses: Collection[str], names: Collection[str]) -> set[int]:
    """The IDs of the messages of those records and accounts at these addresses that bear none of the names."""
    holders = User.objects.filter(Q(email__in=addresses) | Q(mobile__in=addresses))
    accounts = [NamedRecord(holder.full_name, Q(owner=holder)) for holder in holders]
    found: set[int] = set()
    for record in (*accounts, *find_records(addresses, None)):
        if record.messages and not is_among(record.name, names):
            found.update(Message.objects.filter(record.messages).values_list("pk", flat=True))
    return found


def is_among(name: str, names: Collection[str]) -> bool:
    """A record without a name belongs to whoever has its address."""
    return not name or name in names or any(is_same_name(name, own) for own in names)


def under_names(rows: QuerySet[Any], field: str, names: Collection[str]) -> QuerySet[Any]:
    """The rows whose ``field`` holds one of the names."""
    return rows.filter(pk__in=[pk for pk, name in rows.values_list("pk", field) if is_among(name, names)])
