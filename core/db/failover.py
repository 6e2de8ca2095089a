"""PostgreSQL failover: read-only mode on a standby while no primary accepts writes (docs/two-machines.md).

Web processes only read while nothing can be saved. Worker and commands need a server that takes writes, and wait.
"""

from django.conf import settings
from django.db import InternalError, connection

READ_ONLY = "25006"  # PostgreSQL's number for a write that is refused because the server only reads
# Whoever copies the server with pg_basebackup is connected like a standby, and confirms nothing.
FOLLOWERS = "(SELECT count(*) FROM pg_stat_replication WHERE application_name IS DISTINCT FROM 'pg_basebackup')"
IS_WAITED_FOR_IN_VAIN = f"SELECT current_setting('synchronous_standby_names') <> '' AND {FOLLOWERS} = 0"


def has_several() -> bool:
    """Whether ``DATABASE_URL`` names more than one server."""
    return "," in str(settings.DATABASES["default"].get("HOST", ""))


def read_from_standby() -> None:
    """Let all later connections of this process only read while nothing can be saved."""
    if has_several():
        from core.db.multi_host import EitherServer  # noqa: PLC0415  (slow to import)

        settings.DATABASES["default"]["OPTIONS"]["pool"]["connection_class"] = EitherServer


def is_reading_only() -> bool:
    """Whether this thread's connection takes no writes. The server said so when it began: nothing is asked."""
    if connection.vendor != "postgresql" or connection.connection is None:
        return False
    return "on" in map(connection.connection.info.parameter_status, ("in_hot_standby", "default_transaction_read_only"))


def was_for_writing(error: BaseException | None) -> bool:
    """Whether a page failed because it wanted to write, and the connection only reads."""
    return isinstance(error, InternalError) and getattr(error.__cause__, "sqlstate", "") == READ_ONLY
