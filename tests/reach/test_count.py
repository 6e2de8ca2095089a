import pytest

from persian.jalali import today
from reach.counts import firms_reached

pytestmark = pytest.mark.django_db


def test_an_empty_portal_has_reached_nobody(django_assert_num_queries):
    with django_assert_num_queries(1):
        reach = firms_reached(today(), today())
    assert (reach.total, set(reach.by_kind.values()), reach.by_plan) == (0, {0}, {})
