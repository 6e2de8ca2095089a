"""Rows that staff may not list yet, such as audit entries and files that would show who submitted a sealed bid."""

from collections import defaultdict
from collections.abc import Callable
from typing import Any

from django.db.models import Q, QuerySet

_conditions: dict[str, dict[str, Callable[[], Q]]] = defaultdict(dict)
_blanks: dict[str, dict[str, Callable[[], Q]]] = defaultdict(dict)


def register(label: str, name: str, condition: Callable[[], Q]) -> None:
    """``condition()`` selects the sealed rows of a model such as ``filing.StateChange``. Called in ``ready()``."""
    _conditions[label][name] = condition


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
