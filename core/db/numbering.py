"""Insert a row under the next free number or slug, retrying when a concurrent insert takes it first."""

from collections.abc import Callable
from typing import cast

from django.db import IntegrityError, models, transaction
from django.db.models import Max

TRIES = 3


def insert_with_next_number(row: models.Model, *, above: int = 0) -> None:
    """Insert ``row`` with the highest ``number`` of its table, or ``above`` if that is higher, plus one."""
    rows = cast("models.Manager[models.Model]", row._meta.default_manager)  # None only for abstract models
    insert_with_unique(row, "number", lambda: max(rows.aggregate(last=Max("number"))["last"] or 0, above) + 1)


def insert_with_unique(row: models.Model, field: str, next_value: Callable[[], object]) -> None:
    """Insert ``row`` with ``next_value()`` in its unique ``field``. Raises IntegrityError if the last attempt fails."""
    for attempt in range(1, TRIES + 1):
        setattr(row, field, next_value())
        try:
            with transaction.atomic():
                row.save(force_insert=True)
        except IntegrityError:
            row.pk = None
            if attempt == TRIES:
                raise
        else:
            return
