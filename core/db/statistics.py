"""Refresh PostgreSQL's planner statistics (``ANALYZE``) after a bulk load."""

from django.db import connection


def count_rows_anew() -> None:
    """Let PostgreSQL look at its tables, after many rows came at once.

    It does so by itself within minutes; until then it plans every question for tables that it takes to be empty.
    """
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("ANALYZE")
