"""The description of a database dump, common to both engines."""

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any, NamedTuple

from ops.backups import BackupError


class Copied(NamedTuple):
    """A database snapshot in one file."""

    file: Path
    engine_version: str
    migrations: list[str]
    uploads: set[str]  # the hashes of the files that its rows name
    rows: dict[str, int]  # by table
    client_version: str = ""  # of pg_dump


def read_copy(
    file: Path, engine_version: str, ask: Callable[[str], Iterable[tuple[Any, ...]]], rows: dict[str, int]
) -> Copied:
    """``ask`` runs a query against the same snapshot as the file."""
    if not rows:
        raise BackupError("The database has no tables, so there is nothing to back up. Check DATABASE_URL.")
    return Copied(
        file,
        engine_version,
        [f"{app}.{name}" for app, name in ask("SELECT app, name FROM django_migrations ORDER BY app, name")],
        {sha256 for (sha256,) in ask("SELECT sha256 FROM filing_storedfile")},
        rows,
    )


def count_rows(ask: Callable[[str], Iterable[tuple[Any, ...]]], tables: Iterable[str]) -> dict[str, int]:
    return {table: next(iter(ask(f'SELECT count(*) FROM "{table}"')))[0] for table in sorted(tables)}  # noqa: S608  (the database's names)
