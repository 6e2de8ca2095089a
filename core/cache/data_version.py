"""The data version: a cache key part that changes with every committed write, by any process.

The database itself provides it, so no model has to invalidate anything.
"""

import threading
from typing import Any
from uuid import uuid4

from django.db import DEFAULT_DB_ALIAS, connection, connections

from core.db.failover import is_reading_only


class SqliteObserver:
    """A connection that never writes, shared by the threads of a process. Its first request opens it.

    ``PRAGMA data_version`` counts only the commits of other connections, and only values from one connection compare.
    """

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.connection: Any = None
        self.name = ""

    def version(self) -> str:
        with self.lock:
            if self.connection is None or not self.connection.is_usable():
                self.close()
                self.connection, self.name = connections.create_connection(DEFAULT_DB_ALIAS), uuid4().hex
                self.connection.inc_thread_sharing()
            with self.connection.cursor() as cursor:
                cursor.execute("PRAGMA data_version")
                return f"{self.name}:{cursor.fetchone()[0]}"

    def close(self) -> None:
        if self.connection is not None:
            self.connection.close()
        self.connection = None


SQLITE = SqliteObserver()


def data_version() -> str | None:
    """Equal values mean equal data. None where that cannot be known, and nothing may be cached.

    That is inside a transaction, whose own writes may be rolled back, and on a PostgreSQL standby, whose snapshot
    does not list the transactions in progress.
    """
    if connection.in_atomic_block:
        return None
    if connection.vendor == "sqlite":
        return SQLITE.version()
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_current_snapshot()::text")
        return None if is_reading_only() else cursor.fetchone()[0]
