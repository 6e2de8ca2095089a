"""A running plan, its next meeting and a signed-in facilitator, in the autumn of 1403."""

import datetime as dt

import pytest
import time_machine
from django.utils import translation

from actionplans.models import ActionPlan
from council.models import Cluster, Meeting
from tests.actionplans import build_plans
from tests.actionplans.approved_plan import MEETING_DAY, NOW, pending, running_plan
from tests.actionplans.editing import amend
from tests.support import build
from tests.support.motions import named_draft


@pytest.fixture(scope="module")
def approved(shared):
    with time_machine.travel("2024-05-15T10:00+03:30"):
        return running_plan(build.user())


@pytest.fixture
def clock():
    with time_machine.travel(NOW) as traveller:
        yield traveller


@pytest.fixture(autouse=True)
def slow_requests(monkeypatch):
    """Records that are seconds apart count as separate saves, and a busy machine takes that long for one.

    A stopped clock would not do: the history is ordered by time.
    """
    monkeypatch.setattr("actionplans.admin.detail.edits.SAME_SAVE", dt.timedelta(minutes=30))
    monkeypatch.setattr("actionplans.hooks.amendment_checks.ONE_REQUEST", dt.timedelta(minutes=30))


@pytest.fixture
def plan(db, approved, clock):
    return ActionPlan.objects.get(pk=approved.pk)


@pytest.fixture
def meeting(plan):
    return build.meeting(held_on=MEETING_DAY, state=Meeting.State.DRAFT)


@pytest.fixture
def editor(client, facilitator, clock):
    """A facilitator's browser, in English."""
    client.force_login(facilitator)
    with translation.override("en"):
        yield client


@pytest.fixture
def other(plan):
    return ActionPlan.objects.get(number=2)


@pytest.fixture
def draft(plan):
    return build_plans.draft(plan.year, "10", number=9)


@pytest.fixture
def line(editor, plan):
    """A new budget line, proposed with a new target."""
    budget = {"budget__0__institution": str(plan.lead_id), "budget__0__pledged": "700", "budget__0__propose": "on"}
    amend(editor, plan, indicators__0__target="30", **budget)
    assert "700" in pending().text_en
    return pending().fundings.get()


@pytest.fixture
def next_years_draft(plan):
    Cluster.objects.update(years=5)
    return named_draft(build.year(1404, state="planning"), "Exports", weight=100)
