"""PostgreSQL's statistics during a test that writes many rows and commits none."""

from contextlib import closing

from django.db import connection

from core.db.statistics import count_rows_anew


def plan_as_in_a_new_database():
    """Call it at the start of the test's transaction.

    A vacuum cannot see the transaction's rows, and records that the pages are empty. The planner then expects one row
    from every table, and a small query can take 20 seconds. So the pages of earlier tests are released first,
    and the locks of ANALYZE keep further vacuums away.
    """
    if connection.vendor != "postgresql":
        return
    tables = ", ".join(map(connection.ops.quote_name, connection.introspection.table_names()))
    with closing(connection.copy()) as outside, outside.cursor() as cursor:
        cursor.execute(f"VACUUM (SKIP_LOCKED) {tables}")
    count_rows_anew()
