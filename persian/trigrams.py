"""Trigram indexes for substring search.

PostgreSQL uses pg_trgm for ``contains`` automatically. On SQLite, ``narrowed()`` queries an FTS5 table that triggers
maintain. Without either, search falls back to a slow full scan.
"""

import logging
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django.db import DatabaseError, connections, transaction
from django.db.models import F, Value
from django.db.models.expressions import RawSQL
from django.db.models.functions import StrIndex
from django.db.models.lookups import GreaterThan

logger = logging.getLogger(__name__)
Spellings = Mapping[str, Sequence[str]]
LETTERS = 3
MISSING = (
    "Search will be slow with many rows because this database has no trigram index. "
    "See docs/operations/reference.md for how to enable it."
)
# The planner uses the index for rare words only, and the default hundred samples estimate rarity poorly.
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
    """Register a migration's index in ``AppConfig.ready()``, so that it can be created later if that failed."""
    _indexes.append((table, column, pk))


def make_missing() -> None:
    for table, column, pk in _indexes:
        make_trigrams(table, column, pk)


def names_of(table: str, column: str, pk: str = "id") -> dict[str, str]:
    names = {"table": table, "column": column, "pk": pk, "index": f"{table}_{column}_trigrams"}
    return names | {"add": ADD.format(**names), "take": TAKE.format(**names)}


def make_trigrams(table: str, column: str, pk: str = "id", *, using: str = "default") -> bool:
    """Create the index if it is missing and return whether it exists. A failure is logged."""
    connection = connections[using]
    names = names_of(table, column, pk)
    if connection.vendor == "sqlite" and is_there(connection, names):
        return True
    if connection.vendor == "sqlite":
        drop_trigrams(table, column, using=using)  # leftovers of a table rebuild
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
    connection = connections[using]
    names = names_of(table, column)
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute("DROP INDEX IF EXISTS {index}".format(**names))
            return
        for end in ("in", "out", "on"):
            cursor.execute(f"DROP TRIGGER IF EXISTS {names['index']}_{end}")
        cursor.execute("DROP TABLE IF EXISTS {index}".format(**names))


def is_there(connection: Any, names: dict[str, str]) -> bool:
    """Whether all the index's triggers exist. Altering a table on SQLite may drop them."""
    with connection.cursor() as cursor:
        cursor.execute(TRIGGERS, [names["table"], *(f"{names['index']}_{end}" for end in ("in", "out", "on"))])
        return cursor.fetchone()[0] == 3


_known: dict[tuple[str, str], bool] = {}


def narrowed(rows: Any, words: Iterable[str], column: str, spellings: Spellings | None = None) -> Any:
    """Narrow the rows to candidates. The caller must still compare the texts."""
    return looked_up(rows, words, column, spellings)[0]


def stands(text: str, column: str) -> GreaterThan:
    """Like ``contains`` and five times faster, but cannot use PostgreSQL's index."""
    return GreaterThan(StrIndex(F(column), Value(text)), 0)


def looked_up(
    rows: Any, words: Iterable[str], column: str, spellings: Spellings | None = None
) -> tuple[Any, list[str]]:
    """Return the rows that match in the index, and the words still to compare.

    Trigrams are matched in sequence, so index matches are exact. ``words`` are normalised search keys.
    A word may also match in its other ``spellings``, and is then still to compare.
    """
    connection = connections[rows.db]
    model = rows.model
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
    others = spellings or {}
    wanted = " AND ".join(any_of([word, *(other.strip() for other in others.get(word, ()))]) for word in asked)
    sql = "SELECT rowid FROM {index} WHERE {index} MATCH %s".format(**names)  # noqa: S608  (our own names)
    found = rows.filter(pk__in=RawSQL(sql, [wanted]))  # noqa: S611  (our own names; the words are parameters)
    return found, [word for word in words if len(word) < LETTERS or others.get(word)]


def any_of(texts: Iterable[str]) -> str:
    """An FTS5 query in which each character means itself."""
    return "({})".format(" OR ".join('"{}"'.format(re.sub('"', '""', text)) for text in texts))
