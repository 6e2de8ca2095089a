"""Dump a migrated, empty database as a schema snapshot. The same migrations give the same text."""

import re
import tempfile
from collections.abc import Iterator
from pathlib import Path

from django.db import connection

from ops.backups import postgresql
from ops.schema.snapshot import NOW

HEADER = "-- Generated from the migrations by `make snapshot`. Do not edit.\n"
FILLED_BY_MIGRATE = ("auth_permission", "django_content_type", "core_contentchange")  # after the last migration
TIMESTAMP = re.compile(r"'\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?(?:[+-][\d:]+)?'")
# Comments, psql commands and session settings, which differ between versions; and sequences that were never used.
PG_DUMP_NOISE = re.compile(r"^(?:--.*|\\.*|SET .*;|SELECT pg_catalog\.set_config.*|SELECT .*, 1, false\);|)\n", re.M)
# The tables go to the first schema of the search path, as they do in a migration.
PG_SCHEMA = re.compile(r"\bpublic\.| WITH SCHEMA public")


def dump_snapshot() -> str:
    script = "".join(f"{line};\n" for line in dump_sqlite()) if connection.vendor == "sqlite" else dump_postgresql()
    return HEADER + TIMESTAMP.sub(NOW, script)


def dump_sqlite() -> Iterator[str]:
    """Unlike ``iterdump()``, this leaves the storage of full-text indexes to the SQLite that loads the dump."""
    with connection.cursor() as cursor:
        kinds = {row[1]: row[2] for row in cursor.execute("PRAGMA main.table_list").fetchall()}
        schema = cursor.execute(
            "SELECT type, name, sql FROM sqlite_master WHERE name NOT LIKE 'sqlite_%' ORDER BY rowid"
        ).fetchall()
    # The order of creation is kept, because it decides between equally good indexes and the order of triggers.
    for kind, name, sql in schema:
        if kind == "table" and kinds[name] != "shadow":
            yield sql
        if kinds.get(name) == "table" and name not in FILLED_BY_MIGRATE:
            yield from sqlite_rows(name)
    yield from (sql for kind, _name, sql in schema if kind != "table")
    for name in sorted(name for name in kinds if kinds[name] == "virtual"):
        yield f"INSERT INTO {name} ({name}) VALUES ('rebuild')"  # noqa: S608  (our own table names)


def sqlite_rows(table: str) -> Iterator[str]:
    with connection.cursor() as cursor:
        columns = cursor.execute("SELECT name FROM pragma_table_info(%s)", [table]).fetchall()
        literals = ", ".join(f'quote("{name}")' for (name,) in columns)
        for row in cursor.execute(f'SELECT {literals} FROM "{table}"').fetchall():  # noqa: S608  (our own names)
            yield f'INSERT INTO "{table}" VALUES ({", ".join(row)})'  # noqa: S608  (quoted by SQLite)


def dump_postgresql() -> str:
    options = ["--no-owner", "--no-privileges", "--no-comments", "--inserts", "--encoding=UTF8"]
    options += [f"--exclude-table-data={table}{end}" for table in FILLED_BY_MIGRATE for end in ("", "_id_seq")]
    program = postgresql.program("pg_dump", connection.get_database_version()[0])
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "schema.sql")
        postgresql.run(program, *options, f"--file={file}", database=postgresql.living_name())
        return PG_SCHEMA.sub("", PG_DUMP_NOISE.sub("", file.read_text(encoding="utf-8")))
