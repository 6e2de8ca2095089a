"""Database timeouts: PostgreSQL's statement and lock timeouts for web requests and the worker. Commands have none."""

from django.conf import settings

# Visitors give up after half a minute, and a request that waits for a lock ties up a process.
PAGES = {"lock_timeout": "5s", "statement_timeout": "30s", "idle_in_transaction_session_timeout": "60s"}
# The worker retries every minute. Its jobs may be slow but must end.
WORKER = {"lock_timeout": "60s", "statement_timeout": "15min"}


def limit_waits(limits: dict[str, str], *, has_pool: bool = True) -> None:
    """Set timeouts for this process's future connections. Options in ``DATABASE_URL`` take precedence.

    SQLite always uses its ``timeout`` option instead.
    """
    database = settings.DATABASES["default"]
    if not database["ENGINE"].endswith("postgresql"):
        return
    ours = [f"-c {name}={value}" for name, value in limits.items()]
    database["OPTIONS"]["options"] = " ".join([*ours, database["OPTIONS"].get("options", "")]).strip()
    if not has_pool:
        database["OPTIONS"].pop("pool", None)
