"""A second, small database beside the benchmark's own."""

from contextlib import contextmanager

from django.db import connection, connections


def copy_database():
    """Make the small database: what is in the benchmark's own by now."""
    values = connection.settings_dict | {"OPTIONS": dict(connection.settings_dict["OPTIONS"])}
    if connection.vendor == "postgresql":
        source = connection.settings_dict["NAME"]
        connection.close()
        connection.close_pool()
        values["NAME"] = "benchmark_small"
        with other_database(values, "template1") as cursor:
            cursor.execute("DROP DATABASE IF EXISTS benchmark_small")
            cursor.execute(f'CREATE DATABASE benchmark_small TEMPLATE "{source}"')
    else:
        values["NAME"] = f"{connection.settings_dict['NAME']}.small"
        with connection.cursor() as cursor:
            cursor.execute("VACUUM INTO %s", [values["NAME"]])


@contextmanager
def other_database(values, name):
    """A cursor on another database of the same server, outside any transaction."""
    connections.databases["beside"] = values | {"NAME": name}
    other = connections["beside"]
    try:
        with other.cursor() as cursor:
            yield cursor
    finally:
        other.close()
        other.close_pool()
