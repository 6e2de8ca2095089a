"""Store private numbers in public texts, as earlier releases let people do."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

from django.db.models import QuerySet, TextField
from django.db.models.functions import Cast


@contextmanager
def numbers_allowed() -> Iterator[None]:
    """In this block no number is recognised, so none is refused or masked."""
    with patch("persian.private_numbers.find_spans", lambda text: iter(())):
        yield


def read_stored(row: Any, column: str) -> str:
    """The column as the database holds it."""
    rows: Any = QuerySet(type(row)).filter(pk=row.pk)
    return str(rows.values_list(Cast(column, TextField()), flat=True).get())
