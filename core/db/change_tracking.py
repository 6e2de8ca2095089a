"""Record each write of content as a ``ContentChange`` row, which commits or rolls back with it.

Writers only insert, so they never wait for each other here. Our two database backends install the tracker.
"""

import re
import secrets
from collections.abc import Callable
from contextlib import closing
from typing import Any

from django.conf import settings
from django.db.backends.base.base import BaseDatabaseWrapper

TABLE = "core_contentchange"
WORKER_TABLES = ("post_signoflife", "post_setaside", "post_message", "post_channelstate", "post_shortlink")
REQUEST_TABLES = (
    "django_session",
    "usersessions_usersession",
    "accounts_cacherow",
    "accounts_lastvisit",
    "filing_idempotencykey",
)
HOUSEKEEPING = {TABLE, *WORKER_TABLES, *REQUEST_TABLES}  # every other table is content
WRITE = re.compile(r'\s*(?:INSERT(?: OR \w+)? INTO|UPDATE|DELETE FROM) "?(?P<table>\w+)', re.IGNORECASE)
NO_WRITE = re.compile(
    r"[\s(]*(?:SELECT|BEGIN|COMMIT|SAVEPOINT|RELEASE|ROLLBACK|SET|RESET|SHOW|LOCK|PRAGMA|EXPLAIN|ANALYZE|VACUUM)\b"
    r"|\s*WITH\b(?!.*\b(?:INSERT|UPDATE|DELETE)\b)",
    re.IGNORECASE | re.DOTALL,
)
FIND_TABLE = {
    "sqlite": "SELECT COUNT(*) FROM sqlite_master WHERE name = 'core_contentchange'",
    "postgresql": "SELECT to_regclass('core_contentchange')",
}


def random_number() -> int:
    return secrets.randbits(31)


class ChangeTracker:
    """An execute wrapper for one connection. A statement that it does not recognise counts as a write."""

    has_table = False  # not before its migration has run

    def __call__(self, execute: Callable[..., Any], sql: Any, params: Any, many: bool, context: dict[str, Any]) -> Any:
        result = execute(sql, params, many, context)
        if (settings.TESTING and not settings.CACHE_PAGES) or NO_WRITE.match(str(sql)):
            return result
        write = WRITE.match(str(sql))
        cursor = context["cursor"]
        if write is None:
            self.has_table = False  # the schema may have changed
        # With RETURNING, SQLite counts the rows only once they are fetched.
        if write is None or (write["table"] not in HOUSEKEEPING and (cursor.rowcount or cursor.description)):
            self.record(context["connection"])
        return result

    def record(self, connection: Any) -> None:
        """On the driver's own cursor, which no wrapper sees."""
        with connection.wrap_database_errors, closing(connection.connection.cursor()) as cursor:
            self.has_table = self.has_table or bool(cursor.execute(FIND_TABLE[connection.vendor]).fetchone()[0])
            if self.has_table:
                placeholder = "?" if connection.vendor == "sqlite" else "%s"
                cursor.execute(f"INSERT INTO {TABLE} (number) VALUES ({placeholder})", [random_number()])  # noqa: S608  (our own names)


class TrackedDatabase(BaseDatabaseWrapper):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.change_tracker = ChangeTracker()
        self.execute_wrappers.append(self.change_tracker)

    def init_connection_state(self) -> None:
        self.change_tracker.has_table = False  # a restore connects to a database of an older release
        super().init_connection_state()
