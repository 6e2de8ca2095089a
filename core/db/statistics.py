"""Refresh PostgreSQL's planner statistics (``ANALYZE``) after a bulk load."""

from django.db import connection


def count_rows_anew() -> None:
    """Run ANALYZE on PostgreSQL after a bulk load.

    Autovacuum takes minutes to do so; until then the planner assumes empty tables. Call it inside a long
    transaction too: a vacuum cannot see its rows and records none, and some queries then take minutes.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("ANALYZE")
