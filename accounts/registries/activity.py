"""The kinds of audit entry that “Recent activity” tells. Each app registers its own, in ``hooks/activity.py``.

An entry of any other kind is never shown. Register none for bids, votes, job applications, survey answers or accounts:
even their number and day can give a person away.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from itertools import batched
from typing import Any

from django.db.models import Model, QuerySet
from django.utils.functional import Promise

from accounts.models import User
from core import modules

KEYS_PER_QUERY = 5000


@dataclass(frozen=True)
class Record:
    """What a line names and links to. Several entries can share one, as the reports of a plan do."""

    name: str
    url: str


type Finder = Callable[[Collection[str], User], dict[str, Record]]


@dataclass(frozen=True, kw_only=True)
class Topic:
    """The entries that take a row of ``model`` to the state ``new``: from one of ``old``, or else from any other.

    ``find(keys, user)`` gives the record for each audit key. It omits a row that is deleted, hidden from the user, or
    whose step has been undone, and that entry is then neither named nor counted.
    ``permissions`` are those that the rows and the pages behind their links need. ``module`` is the key of an optional
    module. ``is_single``: each record gets a line, for its newest entry. ``names_author`` stays False where the author
    may act as a voter, buyer or learner, whatever role she also has. ``former_new`` is what earlier releases logged in
    place of ``new``.
    """

    title: str | Promise
    icon: str
    model: type[Model]
    new: str
    find: Finder
    permissions: tuple[str, ...]
    old: tuple[str, ...] = ()
    former_new: str = ""
    module: str = ""
    is_single: bool = False
    names_author: bool = False

    @property
    def new_states(self) -> list[str]:
        return [self.new, self.former_new] if self.former_new else [self.new]

    def follows(self, old: str) -> bool:
        """A correction is logged as a step from a state to itself."""
        return old in self.old if self.old else old != self.new

    def is_open_to(self, user: User) -> bool:
        return user.has_perms(self.permissions) and (not self.module or modules.is_on(self.module))


_topics: list[tuple[int, Topic]] = []


def register(order: int, *topics: Topic) -> None:
    """Lines are shown by ``order``, then as given. Called in ``ready()``."""
    _topics.extend((order, topic) for topic in topics)


def list_topics(user: User) -> list[Topic]:
    return [topic for _order, topic in sorted(_topics, key=lambda pair: pair[0]) if topic.is_open_to(user)]


def rows_with(rows: QuerySet[Any], column: str, values: Collection[Any]) -> Iterator[Any]:
    """The rows whose ``column`` holds one of the values. An import can log more keys than one query takes."""
    for some in batched(values, KEYS_PER_QUERY, strict=False):
        yield from rows.filter(**{f"{column}__in": some}).order_by()
