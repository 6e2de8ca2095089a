"""Database timeouts: PostgreSQL's statement and lock timeouts for web requests and the worker. Commands have none."""

from django.conf import settings

# A visitor has gone after half a minute, and whoever waits for a row that somebody holds keeps a process from others.
PAGES = {"lock_timeout": "5s", "statement_timeout": "30s", "idle_in_transaction_session_timeout": "60s"}
# The worker comes again in a minute; what it does may take long, but not for ever.
WORKER = {"lock_timeout": "60s", "statement_timeout": "15min"}


def limit_waits(limits: dict[str, str], *, has_pool: bool = True) -> None:
    """Let all later connections of this process have these limits. What ``DATABASE_URL`` says of them wins.

    SQLite waits for another writer as long as ``timeout`` says, whoever asks.
    """
    database = settings.DATABASES["default"]
    if not database["ENGINE"].endswith("postgresql"):
        return
    ours = [f"-c {name}={value}" for name, value in limits.items()]
    database["OPTIONS"]["options"] = " ".join([*ours, database["OPTIONS"].get("options", "")]).strip()
    if not has_pool:
        database["OPTIONS"].pop("pool", None)
