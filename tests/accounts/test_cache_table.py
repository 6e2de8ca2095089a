"""The database cache: on a server that takes no writes, and as the lock of a rate limit."""

import datetime as dt

import pytest
from django.core.cache import cache
from django.db import OperationalError, connection
from django.utils import timezone

from accounts.domain import cache_table
from accounts.domain.allauth_internals import ratelimit
from accounts.models import CacheRow
from accounts.views.guards.throttle import Throttle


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


def attempt(rf):
    return Throttle("test", {"begin": "2/m/ip"}).may(rf.post("/"), "begin")


@pytest.mark.django_db
def test_counter_is_read_inside_its_lock(rf, monkeypatch):
    """Fails if allauth names its locks differently."""
    held = []
    monkeypatch.setattr(ratelimit, "apply_rate", lambda *_args, **_kwargs: (held.extend(cache.transactions), []))

    attempt(rf)

    assert len(held) == 1
    assert cache.transactions == {}


@pytest.mark.django_db
def test_lock_left_by_a_dead_process_refuses_nobody(rf):
    key = cache.make_key("allauth:rl:test:begin:2/60/ip:ip:127.0.0.1:lock")
    CacheRow.objects.create(cache_key=key, value="", expires=timezone.now() + dt.timedelta(minutes=1))

    assert attempt(rf)
    assert not CacheRow.objects.filter(cache_key=key).exists()


@pytest.mark.django_db
@pytest.mark.parametrize("failing", ["INSERT", "SELECT", "DELETE"])
def test_database_error_ends_the_lock(rf, failing):
    def fail(execute, sql, *rest):
        if sql.startswith(failing):
            raise OperationalError
        return execute(sql, *rest)

    savepoints = list(connection.savepoint_ids)
    with connection.execute_wrapper(fail), pytest.raises(OperationalError):
        attempt(rf)

    assert connection.savepoint_ids == savepoints
    assert attempt(rf)
