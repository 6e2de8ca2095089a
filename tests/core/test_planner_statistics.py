"""Refreshing PostgreSQL's planner statistics inside a transaction."""

import pytest
from django.contrib.auth.models import Group
from django.db import connection

from core.db.statistics import count_rows_anew

pytestmark = [pytest.mark.postgresql, pytest.mark.django_db]


def test_uncommitted_rows_are_counted():
    Group.objects.create(name="new")

    count_rows_anew()

    with connection.cursor() as cursor:
        cursor.execute("SELECT reltuples FROM pg_class WHERE oid = 'auth_group'::regclass")
        assert cursor.fetchone() == (Group.objects.count(),)


def test_no_catalog_shared_with_other_databases_stays_locked():
    count_rows_anew()

    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT relname FROM pg_locks JOIN pg_class ON pg_class.oid = relation"
            " WHERE pid = pg_backend_pid() AND relisshared AND mode = 'ShareUpdateExclusiveLock'"
        )
        assert cursor.fetchall() == []
