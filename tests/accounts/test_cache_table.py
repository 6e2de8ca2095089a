"""The cache while no database server takes writes: what has expired is not there, and nobody tries to delete it."""

import pytest
from django.core.cache import cache
from django.db import connection

from accounts.domain import cache_table


@pytest.mark.django_db
@pytest.mark.parametrize(("is_reading_only", "left"), [(True, 1), (False, 0)])
def test_what_has_expired_is_deleted_only_where_that_can_be_written(monkeypatch, is_reading_only, left):
    with connection.cursor() as cursor:
        cursor.execute(
            "INSERT INTO accounts_cacherow (cache_key, value, expires) VALUES (%s, %s, %s)",
            [cache.make_key("a"), "", "2020-01-01 00:00:00"],
        )
    monkeypatch.setattr(cache_table, "is_reading_only", lambda: is_reading_only)

    assert cache.get("a") is None
    with connection.cursor() as cursor:
        cursor.execute("SELECT count(*) FROM accounts_cacherow")
        assert cursor.fetchone() == (left,)
