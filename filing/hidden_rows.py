"""Rows that lists and exports omit: sealed ones for everybody, and traces of records that the reader cannot see."""

from collections import defaultdict
from collections.abc import Callable, Collection
from typing import Any

from django.db.models import Q, QuerySet

_conditions: dict[str, dict[str, Callable[[], Q]]] = defaultdict(dict)
_blanks: dict[str, dict[str, Callable[[], Q]]] = defaultdict(dict)
_traces: dict[str, set[tuple[Any, str, str]]] = defaultdict(set)
_subjects: dict[tuple[str, str], Collection[str]] = {}


def register(label: str, name: str, condition: Callable[[], Q], *, about: Collection[str] = ()) -> None:
    """``condition()`` selects the sealed rows of a model such as ``filing.StateChange``. Called in ``ready()``.

    ``about``: for the audit log, the only models whose entries the condition can select; by default, any.
    """
    _conditions[label][name] = condition
    _subjects[label, name] = about


def exclude_sealed(rows: QuerySet[Any]) -> QuerySet[Any]:
    """For lists and exports. Checksums and backups read the tables whole."""
    for condition in _conditions[rows.model._meta.label].values():
        rows = rows.exclude(condition())
    return rows


def register_blank(label: str, column: str, condition: Callable[[], Q]) -> None:
    """``condition()`` selects append-only rows that are exported without the text in ``column``."""
    _blanks[label][column] = condition


def blanked_columns(rows: QuerySet[Any]) -> dict[str, set[Any]]:
    """By column, the primary keys of the rows that are exported without it."""
    conditions = _blanks[rows.model._meta.label].items()
    return {column: set(rows.filter(condition()).values_list("pk", flat=True)) for column, condition in conditions}


def register_private(model: Any, label: str = "", *, column: str = "pk", value: str = "pk") -> None:
    """Show the rows of ``model`` only as its ``visible_to()`` does.

    With ``label``: the rows of that model whose ``column`` holds the ``value`` of a record, such as its file.
    """
    _traces[label or model._meta.label].add((model, column, value))


def readable_by(rows: QuerySet[Any], user: Any) -> QuerySet[Any]:
    """Without sealed rows and the traces of private records."""
    for model, column, value in _traces[rows.model._meta.label]:
        closed = model.objects.exclude(pk__in=model.objects.visible_to(user).values("pk"))
        condition = Q(**{f"{column}__in": closed.values(value)})
        if column == "object_key":  # an audit key is unique only within its model
            condition &= Q(model=model._meta.label_lower)
        rows = rows.exclude(condition)
    return exclude_sealed(rows)


def first_readable(entries: QuerySet[Any], user: Any, count: int) -> list[Any]:
    """The first audit entries of ``readable_by()``, whose costly query runs only if one of them could be hidden."""
    first = list(entries[:count])
    return list(readable_by(entries, user)[:count]) if any(map(_may_be_hidden, first)) else first


def _may_be_hidden(entry: Any) -> bool:
    label = entry._meta.label
    scopes = [_subjects[label, name] for name in _conditions[label]]
    scopes += [[model._meta.label_lower] if column == "object_key" else [] for model, column, _value in _traces[label]]
    return any(not scope or entry.model in scope for scope in scopes)
