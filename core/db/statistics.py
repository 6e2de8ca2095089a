"""Refresh PostgreSQL's planner statistics (``ANALYZE``) after a bulk load."""

from django.db import connection


def count_rows_anew() -> None:
    """Run ANALYZE on PostgreSQL after a bulk load.

    Autovacuum takes minutes to do so; until then the planner assumes empty tables. Call it inside a long
    transaction too: a vacuum cannot see its rows and records none, and some queries then take minutes.
    """
    if connection.vendor == "postgresql":
        # Without names, a superuser also locks the catalogs that all databases share, until the transaction ends.
        tables = map(connection.ops.quote_name, connection.introspection.table_names())
        with connection.cursor() as cursor:
            cursor.execute(f"ANALYZE {', '.join(tables)}")
