"""Other names at a person's addresses. Colleagues share an office's email, and a family shares a mobile number.

An erasure takes the records that bear the person's name, and those under a name that staff confirmed as theirs.
"""

from collections.abc import Callable, Collection, Iterable
from typing import Any

from django.db.models import QuerySet

from persian.names import is_same_name

Finder = Callable[[Collection[str]], Iterable[str]]
_finders: list[Finder] = []


def register(finder: Finder) -> None:
    """``finder(addresses)`` gives the names on an app's records at these addresses. Call it in ``ready()``."""
    _finders.append(finder)


def other_names(name: str, addresses: Collection[str]) -> list[str]:
    """Those that an account's erasure must ask about."""
    return differing(name, (found for finder in _finders for found in finder(addresses)))


def differing(name: str, found: Iterable[str]) -> list[str]:
    return sorted({other for other in found if not is_among(other, [name])})


def is_among(name: str, names: Collection[str]) -> bool:
    """A record without a name belongs to whoever has its address."""
    return not name or name in names or any(is_same_name(name, own) for own in names)


def under_names(rows: QuerySet[Any], field: str, names: Collection[str]) -> QuerySet[Any]:
    """The rows whose ``field`` holds one of the names."""
    return rows.filter(pk__in=[pk for pk, name in rows.values_list("pk", field) if is_among(name, names)])
