"""Another place for a restore, and what is compared there: a database that is not there yet, and an empty folder."""

import hashlib
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings
from django.db import connection

from ops.backups import postgresql, restore


@contextmanager
def empty_place(folder):
    """Connected to a database that nobody made yet, with no uploads."""
    media, name = settings.MEDIA_ROOT, connection.settings_dict["NAME"]
    other = folder / "empty.sqlite3" if connection.vendor == "sqlite" else f"{name}_empty"
    restore.connect(str(other))
    settings.MEDIA_ROOT = folder / "empty-media"
    try:
        yield
    finally:
        restore.connect(name)
        settings.MEDIA_ROOT = media
        if connection.vendor == "postgresql":
            with postgresql.connected("postgres") as server:
                postgresql.drop(server, other)


def content():
    """A hash of each table's rows, and of each upload."""
    hashes = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            if table.startswith("sqlite_"):  # how many rows its planner counted
                continue
            cursor.execute(f'SELECT * FROM "{table}"')  # noqa: S608  (the database's names)
            rows = "\n".join(sorted(map(repr, cursor.fetchall())))
            hashes[table] = hashlib.sha256(rows.encode()).hexdigest()
    files = [path for path in Path(settings.MEDIA_ROOT).rglob("*") if path.is_file()]
    return hashes | {path.name: restore.hash_of(path) for path in files}
