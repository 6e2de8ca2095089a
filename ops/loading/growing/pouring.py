"""Writing a million rows: without model instances, by COPY on PostgreSQL and by one prepared statement on SQLite."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import islice
from types import SimpleNamespace
from typing import Any

from django.core.management.color import no_style
from django.db import connection
from django.db.models import NOT_PROVIDED, Field, Max, Model

from accounts.models import User
from filing.models import StateChange
from filing.services import hold_seals_off, line_hash, role_of

AT_A_TIME = 10_000
LINE = ["at", "by_id", "role", "model", "object_key", "old", "new", "why", "sha256"]


def pour(model: type[Model], names: Sequence[str], rows: Iterable[tuple]) -> None:
    """Write rows, each a tuple of the columns ``names`` (``plan_id`` for a link); every other column takes its default.

    Only database constraints are checked, and the rows must include their sort keys.
    """
    fields = {field.attname: field for field in model._meta.concrete_fields}
    rest = [field for name, field in fields.items() if name not in names and not field.primary_key]
    rest = [field for field in rest if field.db_default is NOT_PROVIDED]  # else the database knows
    writers = [writer_of(fields[name]) for name in names]
    more = tuple(writer_of(field)(field.get_default()) for field in rest)
    columns = ", ".join(f'"{field.column}"' for field in [*(fields[name] for name in names), *rest])
    ready = (tuple(write(value) for write, value in zip(writers, row, strict=True)) + more for row in rows)
    (copy if connection.vendor == "postgresql" else insert)(
        model._meta.db_table, columns, len(names) + len(rest), ready
    )
    if "id" in names and connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            for statement in connection.ops.sequence_reset_sql(no_style(), [model]):
                cursor.execute(statement)


def writer_of(field: Field) -> Callable[[Any], Any]:
    return lambda value: value if value is None else field.get_db_prep_save(value, connection)


def copy(table: str, columns: str, _width: int, rows: Iterator[tuple]) -> None:
    with connection.cursor() as cursor, cursor.copy(f'COPY "{table}" ({columns}) FROM STDIN') as file:
        for row in rows:
            file.write_row(row)


def insert(table: str, columns: str, width: int, rows: Iterator[tuple]) -> None:
    statement = f'INSERT INTO "{table}" ({columns}) VALUES ({", ".join(["%s"] * width)})'  # noqa: S608  (our own names)
    with connection.cursor() as cursor:
        while some := list(islice(rows, AT_A_TIME)):
            cursor.executemany(statement, some)


def next_key(model: type[Model]) -> int:
    rows = model._base_manager  # noqa: SLF001  (documented; others leave rows out)
    return (rows.aggregate(newest=Max("pk"))["newest"] or 0) + 1


class Book:
    """Builds audit entries like ``record_change()``, in bulk for one model and user."""

    def __init__(self, model: type[Model], by: User | None) -> None:
        self.model = model._meta.label_lower
        self.by = by
        self.role = role_of(by)

    def line(self, key: str, old: str, new: str, at: Any, why: str = "") -> tuple:
        by_id = self.by.pk if self.by else None
        said = SimpleNamespace(
            at=at, by_id=by_id, role=self.role, model=self.model, object_key=key, old=old, new=new, why=why
        )
        return at, by_id, self.role, self.model, key, old, new, why, line_hash(said)


def write_lines(lines: Iterable[tuple]) -> None:
    hold_seals_off()
    pour(StateChange, LINE, lines)
