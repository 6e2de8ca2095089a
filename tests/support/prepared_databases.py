"""Each test process creates its own database from the schema snapshot, as a new portal does."""

from contextlib import contextmanager
from pathlib import Path

from django.contrib.contenttypes.models import ContentType
from django.db import connection

from ops.backups import postgresql


def use(name):
    connection.close()
    connection.settings_dict["NAME"] = str(name)
    ContentType.objects.clear_cache()


@contextmanager
def empty_database(label):
    """Connect to a new database that has no tables; afterwards delete it and return to the previous one."""
    before = connection.settings_dict["NAME"]
    name = f"{connection.settings_dict['TEST']['NAME']}{label}"
    if connection.vendor == "postgresql":
        with postgresql.connected("postgres") as server:
            postgresql.drop(server, name)
            postgresql.create(server, name)
    use(name)
    try:
        yield name
    finally:
        use(before)
        if connection.vendor == "postgresql":
            with postgresql.connected("postgres") as server:
                postgresql.drop(server, name)
        else:
            for ending in ("", "-wal", "-shm"):
                Path(name + ending).unlink(missing_ok=True)
