"""The hash by which a move to PostgreSQL is verified sees every value, and nothing that only the engines do."""

import datetime as dt
from decimal import Decimal

import pytest
from django.db import connection, models

from filing.backups import BackupError, moving
from filing.models import IdempotencyKey

AT = dt.datetime(2024, 5, 15, 8, 30, tzinfo=dt.UTC)
ROWS = [("a", "act", None, "", AT), ("b", "act", 1, "", AT)]


def test_the_hash_depends_on_every_value_but_not_on_the_order():
    whole = moving.summary(IdempotencyKey, ROWS)

    assert moving.summary(IdempotencyKey, reversed(ROWS)) == whole
    assert moving.summary(IdempotencyKey, [ROWS[0], ("b", "act", 2, "", AT)]) != whole


def test_the_same_value_in_each_engines_spelling_is_equal():
    tehran = AT.astimezone(dt.timezone(dt.timedelta(hours=3.5)))
    json, other = models.JSONField(), models.TextField()

    assert str(moving.comparable(other, tehran)) == str(moving.comparable(other, AT))
    assert str(moving.comparable(other, Decimal("1.50"))) == str(moving.comparable(other, Decimal("1.5")))
    assert moving.comparable(json, '{"b": 1, "a": 2}') == moving.comparable(json, '{"a":2,"b":1}')
    assert moving.comparable(json, "null") != moving.comparable(json, None)


@pytest.mark.sqlite
def test_a_table_that_would_be_left_behind_is_named(db):
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE own_notes (text)")

    with pytest.raises(BackupError, match=r"left behind: own_notes\.$"):
        moving.copy_tables(None)
