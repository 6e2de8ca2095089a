"""The plan on which progress is reported."""

import pytest

from actionplans.models import ActionPlan
from tests.actionplans import build_plans
from tests.support import build


@pytest.fixture(scope="module")
def running(shared):
    """Built once for all tests of a file; every one of them finds it."""
    return build_plans.running_plan(by=build.user())


@pytest.fixture
def plan(db, running):
    """The one approved plan of the running year 1403."""
    return ActionPlan.objects.get(pk=running.pk)


@pytest.fixture
def activity(plan):
    return plan.activities.get()
