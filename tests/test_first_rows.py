"""A test that commits leaves the database as it found it, whatever order they run in."""

import pytest
from django.contrib.auth.models import Group, Permission
from django.db import connection

from core.db.timeouts import limit_waits
from council.models import ProgramYear
from market.models import CaseReason
from tests.support import build, first_rows

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.engines]


def rows():
    """How many of each kind, and the keys of those that are there before any test."""
    kept = {model: sorted(model.objects.values_list("pk", flat=True)) for model in (Permission, Group, CaseReason)}
    return kept, ProgramYear.objects.count(), sorted(Group.permissions.through.objects.values_list("pk", flat=True))


def test_what_was_there_comes_back_and_what_came_is_gone():
    before = rows()
    build.year()
    Group.objects.first().delete()
    with connection.cursor() as cursor:
        cursor.execute("DELETE FROM market_casereason")

    first_rows.put_back()

    assert rows() == before
    assert before[1] == 0
    assert [bool(keys) for keys in before[0].values()] == [True, True, True]


@pytest.mark.postgresql
@pytest.mark.parametrize("turn", [1, 2])
def test_the_limits_that_one_test_set_do_not_hold_for_the_next(turn):
    limit_waits({"lock_timeout": "1234ms"})

    assert connection.get_connection_params()["options"].count("1234ms") == 1
