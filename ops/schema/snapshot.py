"""Load the schema snapshot into a database that has no tables."""

import logging
from pathlib import Path

from django.db import DatabaseError, connection, transaction
from django.utils import timezone

logger = logging.getLogger(__name__)
NOW = "'{now}'"  # replaces every timestamp in a snapshot, so that each portal records its own


def snapshot_path() -> Path:
    return Path(__file__).with_name(f"{connection.vendor}.sql")


def load_snapshot() -> bool:
    """Return whether the snapshot was loaded. If it was not, the database is unchanged."""
    if connection.introspection.table_names():
        return False
    now = connection.ops.adapt_datetimefield_value(timezone.now())
    script = snapshot_path().read_text(encoding="utf-8").replace(NOW, f"'{now}'")
    try:
        run_atomically(script)
    except DatabaseError as error:
        logger.warning("The schema snapshot cannot be used (%s). Migrating instead takes a minute or two.", error)
        return False
    return True


def run_atomically(script: str) -> None:
    if connection.vendor == "sqlite":
        # executescript() would commit a transaction opened by atomic(). The driver's context manager ends this one.
        with connection.wrap_database_errors, connection.connection as database:
            database.executescript(f"BEGIN IMMEDIATE;\n{script}")
    else:
        with transaction.atomic(), connection.cursor() as cursor:
            cursor.execute(script)
