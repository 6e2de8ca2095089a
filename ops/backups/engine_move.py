"""Copy every row from SQLite into a migrated PostgreSQL database, and prove that both hold the same."""

import datetime as dt
import hashlib
import json
from collections.abc import Iterable, Iterator
from decimal import Decimal
from typing import Any, NamedTuple

import psycopg
from django.apps import apps
from django.db import connection, models
from django.db.models.functions import Cast
from psycopg import sql

from ops.backups import BackupError
from persian.public_texts import is_number_free

Target = psycopg.Connection[tuple[Any, ...]]
CHUNK = 2000


class Table(NamedTuple):
    """How many rows a table has, and a hash of their values that does not depend on their order."""

    rows: int
    digest: str


def copy_tables(target: Target) -> dict[str, Table]:
    """All tables or none, in one transaction that commits only if every count and hash matches."""
    tables = {model._meta.db_table: model for model in apps.get_models(include_auto_created=True)}
    tables = {name: model._meta.concrete_model or model for name, model in tables.items()}
    refuse_unknown(tables)
    with target.transaction():
        target.execute("SET CONSTRAINTS ALL DEFERRED")
        for name in tables:  # triggers forbid changes to append-only rows and write derived values
            target.execute(sql.SQL("ALTER TABLE {} DISABLE TRIGGER USER").format(sql.Identifier(name)))
        target.execute(sql.SQL("TRUNCATE {}").format(sql.SQL(", ").join(map(sql.Identifier, tables))))
        copied = {name: copy_table(target, model) for name, model in tables.items()}
        target.execute("SET CONSTRAINTS ALL IMMEDIATE")
        for name, model in tables.items():
            target.execute(sql.SQL("ALTER TABLE {} ENABLE TRIGGER USER").format(sql.Identifier(name)))
            continue_sequence(target, model)
            if summary(model, target_rows(target, model)) != copied[name]:
                raise BackupError(f"The table {name} differs after copying.")
    target.execute("ANALYZE")
    return copied


def refuse_unknown(tables: Iterable[str]) -> None:
    """Full-text indexes and the list of migrations are each engine's own."""
    others = set(connection.introspection.table_names()) - {*tables, "django_migrations"}
    if unknown := sorted(name for name in others if "_trigrams" not in name and not name.startswith("sqlite_")):
        raise BackupError(f"These tables do not belong to the portal and would be left behind: {', '.join(unknown)}.")


def copy_table(target: Target, model: type[models.Model]) -> Table:
    statement = sql.SQL("COPY {} ({}) FROM STDIN").format(sql.Identifier(model._meta.db_table), column_list(model))
    try:
        with target.cursor() as cursor, cursor.copy(statement) as copy:

            def written() -> Iterator[tuple[Any, ...]]:
                for row in source_rows(model):
                    copy.write_row(row)
                    yield row

            return summary(model, written())
    except psycopg.Error as error:
        raise BackupError(f"PostgreSQL rejected a row of {model._meta.db_table}: {error}") from error


def columns(model: type[models.Model]) -> list[Any]:
    return [field for field in model._meta.local_fields if field.column]


def column_list(model: type[models.Model]) -> sql.Composed:
    return sql.SQL(", ").join(sql.Identifier(field.column) for field in columns(model))


def is_json(field: Any) -> bool:
    return isinstance(field, models.JSONField)


def source_rows(model: type[models.Model]) -> Iterator[tuple[Any, ...]]:
    """Read as plain text, JSON tells its null from SQL's, and a public text keeps its private numbers."""
    values = [
        Cast(field.attname, models.TextField())
        if is_json(field) or is_number_free(model, field.name)
        else field.attname
        for field in columns(model)
    ]
    return models.QuerySet(model).order_by().values_list(*values).iterator(CHUNK)


def target_rows(target: Target, model: type[models.Model]) -> Iterator[tuple[Any, ...]]:
    values = [sql.Identifier(field.column) + sql.SQL("::text" if is_json(field) else "") for field in columns(model)]
    with target.cursor(name="comparison") as cursor:
        cursor.itersize = CHUNK
        table = sql.Identifier(model._meta.db_table)
        yield from cursor.execute(sql.SQL("SELECT {} FROM {}").format(sql.SQL(", ").join(values), table))


def summary(model: type[models.Model], rows: Iterable[tuple[Any, ...]]) -> Table:
    count = 0
    total = 0
    fields = columns(model)
    for row in rows:
        values = [comparable(field, value) for field, value in zip(fields, row, strict=True)]
        total += int.from_bytes(hashlib.sha256(json.dumps(values, sort_keys=True, default=str).encode()).digest())
        count += 1
    return Table(count, f"{total % 2**256:064x}")


def comparable(field: Any, value: Any) -> Any:
    if value is not None and is_json(field):
        return [json.loads(value)]
    if isinstance(value, dt.datetime):
        return value.astimezone(dt.UTC)
    return value.normalize() if isinstance(value, Decimal) else value


def continue_sequence(target: Target, model: type[models.Model]) -> None:
    """From SQLite's own counter, so that the key of a deleted row, which old links may name, is never given again."""
    field = model._meta.auto_field
    table = model._meta.db_table
    if field is None:
        return
    with connection.cursor() as cursor:
        cursor.execute("SELECT seq FROM sqlite_sequence WHERE name = %s", [table])
        last = (cursor.fetchone() or (0,))[0]
    target.execute("SELECT setval(pg_get_serial_sequence(%s, %s), %s, false)", [f'"{table}"', field.column, last + 1])
