"""Finding parts of words in very many texts without reading them: an index of every three letters.

PostgreSQL has pg_trgm, and uses it for ``contains`` by itself. On SQLite a table of FTS5 stands beside the texts,
kept by triggers, and ``narrowed()`` asks it first. Without either the texts are read, which is right and slow.
"""

import logging
import re
from collections.abc import Iterable
from typing import Any

from django.db import DatabaseError, connections, transaction
from django.db.models import F, Value
from django.db.models.expressions import RawSQL
from django.db.models.functions import StrIndex
from django.db.models.lookups import GreaterThan

logger = logging.getLogger(__name__)
LETTERS = 3
MISSING = (
    "Search will be slow with many rows because this database has no trigram index. See docs/reference.md for how to "
    "enable it."
)
# How rare a word is decides whether the index is used: the usual hundred samples tell too little of it.
ON_POSTGRESQL = [
    "CREATE INDEX IF NOT EXISTS {index} ON {table} USING gin ({column} gin_trgm_ops)",
    "ALTER TABLE {table} ALTER COLUMN {column} SET STATISTICS 1000",
]
ON_SQLITE = [
    "CREATE VIRTUAL TABLE {index} USING fts5({column}, content='{table}', content_rowid='{pk}', tokenize='trigram')",
    "INSERT INTO {index} ({index}) VALUES ('rebuild')",
    "CREATE TRIGGER {index}_in AFTER INSERT ON {table} BEGIN {add} END",
    "CREATE TRIGGER {index}_out AFTER DELETE ON {table} BEGIN {take} END",
    "CREATE TRIGGER {index}_on AFTER UPDATE OF {column} ON {table} BEGIN {take} {add} END",
]
ADD = "INSERT INTO {index} (rowid, {column}) VALUES (new.{pk}, new.{column});"
TAKE = "INSERT INTO {index} ({index}, rowid, {column}) VALUES ('delete', old.{pk}, old.{column});"
TRIGGERS = "SELECT COUNT(*) FROM sqlite_master WHERE type = 'trigger' AND tbl_name = %s AND name IN (%s, %s, %s)"


_indexes: list[tuple[str, str, str]] = []


def register(table: str, column: str, pk: str = "id") -> None:
    """Called in ``AppConfig.ready()`` for an index that a migration made, so that it can be made once it may be."""
    _indexes.append((table, column, pk))


def make_missing() -> None:
    for table, column, pk in _indexes:
        make_trigrams(table, column, pk)


def names_of(table: str, column: str, pk: str = "id") -> dict[str, str]:
    names = {"table": table, "column": column, "pk": pk, "index": f"{table}_{column}_trigrams"}
    return names | {"add": ADD.format(**names), "take": TAKE.format(**names)}


def make_trigrams(table: str, column: str, pk: str = "id", *, using: str = "default") -> bool:
    """Make the index where it is missing; gives whether it is there. Where it may not be made, the log says so."""
    connection, names = connections[using], names_of(table, column, pk)
    if connection.vendor == "sqlite" and is_there(connection, names):
        return True
    if connection.vendor == "sqlite":
        drop_trigrams(table, column, using=using)  # what a change of the table left of it
    try:
        with transaction.atomic(using), connection.cursor() as cursor:
            if connection.vendor == "postgresql":
                cursor.execute("CREATE EXTENSION IF NOT EXISTS pg_trgm")
            for statement in ON_POSTGRESQL if connection.vendor == "postgresql" else ON_SQLITE:
                cursor.execute(statement.format(**names))
    except DatabaseError:
        logger.warning(MISSING)
        return False
    return True


def drop_trigrams(table: str, column: str, *, using: str = "default") -> None:
    connection, names = connections[using], names_of(table, column)
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute("DROP INDEX IF EXISTS {index}".format(**names))
            return
        for end in ("in", "out", "on"):
            cursor.execute(f"DROP TRIGGER IF EXISTS {names['index']}_{end}")
        cursor.execute("DROP TABLE IF EXISTS {index}".format(**names))


def is_there(connection: Any, names: dict[str, str]) -> bool:
    """Whether all triggers keep the index: a later change of the table on SQLite may have dropped them."""
    with connection.cursor() as cursor:
        cursor.execute(TRIGGERS, [names["table"], *(f"{names['index']}_{end}" for end in ("in", "out", "on"))])
        return cursor.fetchone()[0] == 3


_known: dict[tuple[str, str], bool] = {}


def narrowed(rows: Any, words: Iterable[str], column: str) -> Any:
    """Those of the rows that can hold all the words: who calls still compares the texts."""
    return looked_up(rows, words, column)[0]


def stands(text: str, column: str) -> GreaterThan:
    """The same as ``contains``, in a fifth of the time; only ``contains`` is answered by an index of PostgreSQL."""
    return GreaterThan(StrIndex(F(column), Value(text)), 0)


def looked_up(rows: Any, words: Iterable[str], column: str) -> tuple[Any, list[str]]:
    """The rows that hold what the index knows of the words, and the words that still have to be compared.

    The letters of a word follow each other in the index as in the text, so what it finds holds the word. Words are keys
    of a search.
    """
    connection, model = connections[rows.db], rows.model
    words = list(words)
    asked = [word for word in words if len(word) >= LETTERS]
    if connection.vendor != "sqlite" or not asked:
        return rows, words
    names = names_of(model._meta.db_table, column, model._meta.pk.column)
    place = str(connection.settings_dict["NAME"]), names["index"]
    if place not in _known:
        _known[place] = is_there(connection, names)
    if not _known[place]:
        return rows, words
    wanted = " ".join('"{}"'.format(re.sub('"', '""', word)) for word in asked)
    sql = "SELECT rowid FROM {index} WHERE {index} MATCH %s".format(**names)  # noqa: S608  (our own names)
    found = rows.filter(pk__in=RawSQL(sql, [wanted]))  # noqa: S611  (our own names; the words are parameters)
    return found, [word for word in words if len(word) < LETTERS]
