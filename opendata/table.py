"""A table of open data: its columns, what may be asked of it, and how a page of it is read after a place.

Every reader is nobody: rows are asked with ``NOBODY``, so a signed-in person gets from the API what everybody gets.
Pages are found by key, never by counting rows, so the thousandth page costs what the first costs.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import Q, QuerySet

from opendata.fields import Field, Filter, written

NOBODY = AnonymousUser()
MOST = 100  # rows of one page
READ = 500  # rows of a whole table that are held in memory together


class PlaceLostError(Exception):
    """A cursor names a row that is no longer public, or never was."""


@dataclass(frozen=True)
class Part:
    """One part of a row's natural key: the column that holds it, its type, and an example for the documentation."""

    name: str
    kind: Any
    example: Any
    means: str


@dataclass(frozen=True)
class Stored:
    """Rows of the database, in the order of one indexed column.

    ``rows()``: what is public. A field is the column of its own name, or the one that ``at`` gives; ``more(rows)``
    gives by row what is worked out, also in place of a column, with a fixed number of queries, and reads ``also``.
    ``find(*key)``: the condition that finds the row with this natural key. ``order`` may be the row's own id, which
    leaves the server nowhere: a cursor holds the natural key, and ``find`` leads back to the place.
    """

    rows: Callable[[], QuerySet]
    find: Callable[..., Q]
    order: str = "pk"
    before_all: int | str = 0  # what is less than every value of ``order``; "" where that is a text
    at: dict[str, str] = field(default_factory=dict)
    more: Callable[[list[dict]], Iterable[dict]] = lambda rows: ({} for _row in rows)
    also: tuple[str, ...] = ()

    def shown(self, rows, fields):
        """By the names of the fields. One query, and those of ``more``."""
        held = {column.name for column in rows.model._meta.concrete_fields} | set(rows.query.annotations)
        at = {one.name: self.at.get(one.name, one.name) for one in fields if one.name in held or one.name in self.at}
        found = list(rows.values(*at.values(), *self.also))
        more = zip(found, self.more(found), strict=True)
        return [{name: row[column] for name, column in at.items()} | added for row, added in more]

    def page(self, conditions, after, most, fields):
        """At most so many rows after the row with this key. A query for the place, and those of ``shown``."""
        rows = self.rows().filter(*conditions).order_by(self.order)
        # Also on the first page: without a range SQLite takes the index of a condition and sorts all that it finds.
        place = self.before_all if after is None else self.place(after)
        rows = rows.filter(**{f"{self.order}__gt": place})
        return self.shown(rows[:most], fields)

    def place(self, key):
        place = self.rows().filter(self.find(*key)).order_by().values_list(self.order, flat=True).first()
        if place is None:
            raise PlaceLostError
        return place

    def one(self, key, fields):
        """The row with this key, or None."""
        rows = self.shown(self.rows().filter(self.find(*key))[:1], fields)
        return rows[0] if rows else None


@dataclass(frozen=True)
class Computed:
    """Few rows that are worked out: ``rows(chosen)`` gives them all, in their order."""

    rows: Callable[[dict], list[dict]]


@dataclass(frozen=True)
class Table:
    """``name`` appears in URLs and never changes. ``page``: the name of the portal's page about it.

    ``moved(*key)``: the key of the row that has taken the place of one that is gone, or None.
    """

    name: str
    title: str
    about: str
    fields: tuple[Field, ...]
    source: Stored | Computed
    filters: tuple[Filter, ...] = ()
    key: tuple[Part, ...] = ()
    page: str = ""
    notes: tuple[str, ...] = field(default=())
    moved: Callable[..., tuple[Any, ...] | None] | None = None

    @property
    def is_stored(self):
        return isinstance(self.source, Stored)

    def key_of(self, row):
        """The natural key of a row that was written, as its parts."""
        return [row[part.name] for part in self.key] if self.key else [row["key"]]

    def read(self, chosen, after, most):
        """Rows as they leave, at most so many, after the row with this key (None: from the beginning)."""
        if self.is_stored:
            asked = {one.name: one for one in self.filters}
            conditions = [asked[name].condition(value) for name, value in chosen.items()]
            rows = self.source.page(conditions, after, most, self.fields)
        else:
            rows = rows_after(self.source.rows(chosen), after)[:most]
        return [written(self.fields, row) for row in rows]

    def one(self, key):
        row = self.source.one(key, self.fields)
        return None if row is None else written(self.fields, row)

    def everything(self):
        """Every row, one after the other; only ``READ`` of them are in memory at once."""
        after = None
        while True:
            rows = self.read({}, after, READ)
            yield from rows
            if len(rows) < READ:
                return
            after = self.key_of(rows[-1])


def rows_after(rows, after):
    if after is None:
        return rows
    for place, row in enumerate(rows, 1):
        if [row["key"]] == after:
            return rows[place:]
    raise PlaceLostError
