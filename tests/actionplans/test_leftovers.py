"""What is left unfinished in a year, for whoever plans the next one from it."""

from decimal import Decimal

import pytest

from actionplans.domain.leftovers import unfinished_activities
from actionplans.models import ActionPlan, PlanProposal
from tests.actionplans import build_plans
from tests.support import build

pytestmark = pytest.mark.django_db


def test_an_activity_is_unfinished_by_its_newest_figure(facilitator):
    """That is the supervisor's once there is one; what was returned counts nowhere."""
    plan = build_plans.running_plan(by=facilitator, activities=5)
    fresh, reported, verified_less, returned, done = plan.activities.order_by("number")
    build.entry(reported, Decimal(100))
    build.entry(verified_less, Decimal(100), verified=Decimal(90))
    build.entry(returned, Decimal(40), verified=Decimal(40))
    build.entry(returned, Decimal(100), returned="سند ندارد")
    build.entry(done, Decimal(90), verified=Decimal(100))
    build.activity(plan, weight=Decimal(1))  # a draft row that nobody approved

    found = [(row, row.standing) for row in unfinished_activities(plan.year)]

    assert found == [(fresh, None), (verified_less, Decimal(90)), (returned, Decimal(40))]


def test_a_stopped_plan_leaves_nothing_to_take_along(facilitator):
    plan = build_plans.running_plan(by=facilitator)
    assert unfinished_activities(plan.year).count() == 1

    build_plans.decide(plan.year, (plan, PlanProposal.Act.STOP, {}), by=facilitator)

    assert ActionPlan.objects.get(pk=plan.pk).state == "stopped"
    assert not unfinished_activities(plan.year).exists()
