"""Historical records that are seconds apart belong to one save. The editor's tests widen these windows."""

import datetime as dt

import pytest
import time_machine

from actionplans.admin.detail.edits import edits_of
from actionplans.hooks.amendment_checks import dropped_changes
from actionplans.models import PlanProposal
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def clock():
    with time_machine.travel(dt.datetime(2024, 10, 1, 9, tzinfo=dt.UTC), tick=False) as traveller:
        yield traveller


@pytest.mark.parametrize(("seconds", "edits"), [(2, 1), (3, 2)])
def test_records_within_two_seconds_are_one_edit(clock, seconds, edits):
    plan = build.plan()
    clock.shift(seconds)
    build.activity(plan)

    assert len(edits_of(plan)) == edits


@pytest.mark.parametrize(("seconds", "findings"), [(5, 1), (6, 0)])
def test_a_deferred_change_was_dropped_if_another_followed_within_five_seconds(clock, seconds, findings):
    plan, amend = build.plan(), PlanProposal.Act.AMEND
    deferred = build.decision(state="deferred")
    PlanProposal.objects.create(plan=plan, decision=deferred, act=amend, payload={"title": "Old"}).delete()
    clock.shift(seconds)
    PlanProposal.objects.create(plan=plan, decision=build.decision(), act=amend, payload={"title": "New"})

    assert len(list(dropped_changes())) == findings
