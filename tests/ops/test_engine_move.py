"""The hash by which a move to PostgreSQL is verified sees every value, and nothing that only the engines do."""

import datetime as dt
from decimal import Decimal

import pytest
from django.db import connection, models

from filing.models import IdempotencyKey
from ops.backups import BackupError, engine_move

AT = dt.datetime(2024, 5, 15, 8, 30, tzinfo=dt.UTC)
ROWS = [("a", "act", None, "", AT), ("b", "act", 1, "", AT)]


def test_the_hash_depends_on_every_value_but_not_on_the_order():
    whole = engine_move.summary(IdempotencyKey, ROWS)

    assert engine_move.summary(IdempotencyKey, reversed(ROWS)) == whole
    assert engine_move.summary(IdempotencyKey, [ROWS[0], ("b", "act", 2, "", AT)]) != whole


def test_the_same_value_in_each_engines_spelling_is_equal():
    tehran = AT.astimezone(dt.timezone(dt.timedelta(hours=3.5)))
    json, other = models.JSONField(), models.TextField()

    assert str(engine_move.comparable(other, tehran)) == str(engine_move.comparable(other, AT))
    assert str(engine_move.comparable(other, Decimal("1.50"))) == str(engine_move.comparable(other, Decimal("1.5")))
    assert engine_move.comparable(json, '{"b": 1, "a": 2}') == engine_move.comparable(json, '{"a":2,"b":1}')
    assert engine_move.comparable(json, "null") != engine_move.comparable(json, None)


@pytest.mark.sqlite
def test_a_table_that_would_be_left_behind_is_named(db):
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE own_notes (text)")

    with pytest.raises(BackupError, match=r"left behind: own_notes\.$"):
        engine_move.copy_tables(None)
