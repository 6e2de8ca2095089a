"""Copies keep last year's proportions, in however many steps they are made."""

import pytest

from actionplans.models import ActionPlan
from actionplans.services.opening import take_along
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def copy(facilitator):
    plans = {weight: build.plan(weight=weight) for weight in (60, 30, 10)}
    year = build.year(1404, "planning")

    def copy(*weights):
        take_along(year=year, chosen={plans[weight]: [] for weight in weights}, by=facilitator)
        return list(year.plans.values_list("weight", flat=True))

    return copy


def test_steps_keep_the_proportions(copy):
    assert copy(30) == [100]
    assert copy(10) == [75, 25]
    assert copy(60, 10) == [60, 30, 10]


@pytest.mark.parametrize(("change", "weight"), [({"weight": 70}, 70), ({"state": "proposed"}, 100)])
def test_chosen_weights_stay(copy, change, weight):
    copy(60)
    ActionPlan.objects.filter(year__year=1404).update(**change)

    assert copy(10) == [weight, 10]
