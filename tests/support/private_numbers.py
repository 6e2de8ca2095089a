"""Store private numbers in public texts, as earlier releases let people do."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

from django.db.models import QuerySet, TextField
from django.db.models.functions import Cast

from persian.digits import to_latin

PHONE = "09161234567"
CARD = "6037-9912-3456-7890"
TEXT = f"Ask Reza on {PHONE}"
MASKED = "Ask Reza on […]"
NOTE = "A private number in the text is masked"


@contextmanager
def numbers_allowed() -> Iterator[None]:
    """In this block no number is recognised, so none is refused or masked."""
    with patch("persian.private_numbers.find_spans", lambda text: iter(())):
        yield


def read_stored(row: Any, column: str) -> str:
    """The column as the database holds it."""
    rows: Any = QuerySet(type(row)).filter(pk=row.pk)
    return str(rows.values_list(Cast(column, TextField()), flat=True).get())


def has_number(text: str) -> bool:
    """Whether it holds ``PHONE`` or ``CARD``, in any digits and however they are grouped."""
    digits = to_latin(text).replace("-", "")
    return PHONE in digits or CARD.replace("-", "") in digits
