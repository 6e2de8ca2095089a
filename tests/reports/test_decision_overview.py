"""A decision's public page has the headline and the funders, with last year's money as of the vote."""

import datetime as dt

import pytest
from django.test import Client

from actionplans.models import ActionPlan
from council import services
from council.models import Decision, Meeting
from council.registries import subjects
from tests.actionplans import build_plans
from tests.council.build_overview import BILLION, above_rows, english_url, funders, next_year, propose
from tests.council.build_proposals import hold, publish
from tests.support import build

pytestmark = pytest.mark.django_db
VOTE = dt.date(2025, 3, 20)  # also last year's last day, whose own page counts later payments
TOTAL = "10 billion rials 9 in cash and 1 in kind"
LAST_YEAR = "2024/25: 8 billion rials approved; 5 paid in cash by the day of the vote."


@pytest.fixture
def scene():
    made = next_year()
    line = build.funding(made.last_plan, approved=8 * BILLION, pledged=8 * BILLION, institution=made.towns)
    build.payment(line, 5 * BILLION)
    build.payment(line, 2 * BILLION, paid_on=VOTE + dt.timedelta(days=30))
    Meeting.objects.filter(pk=made.meeting.pk).update(held_on=VOTE, year=made.last_plan.year, number=9)
    made.meeting = hold(Meeting.objects.get(pk=made.meeting.pk))
    made.item.meeting = made.meeting
    return made


def adopt(scene, by, *proposals):
    Decision.objects.filter(state="proposed").update(by_consensus=True)
    decisions = [services.adopt_decision(decision=proposal, by=by) for proposal in proposals]
    publish(scene.meeting)
    return decisions[-1]


def public_page(decision):
    return Client().get(english_url("council:decision_detail", decision.slug))


def test_money_is_as_of_the_vote(scene, facilitator):
    page = public_page(adopt(scene, facilitator, propose(scene.item, scene.plans, scene.lines)))
    assert above_rows(page) == [f"3 action plans for 2025/26 {TOTAL} {LAST_YEAR}"]
    assert funders(page) == ["Towns Company 7 including 1 in kind 8 5 paid in cash", "College 3 —"]


def test_later_amendment_changes_nothing(scene, facilitator):
    lines = [*scene.lines, build.funding(scene.plans[2], pledged=BILLION, institution=scene.college)]
    budget = adopt(scene, facilitator, propose(scene.item, plans=scene.plans), propose(scene.item, lines=lines))
    later = VOTE + dt.timedelta(days=40)
    amendment = build_plans.decide(scene.year, (scene.plans[0], "amend", {"weight": "40"}), day=later, by=facilitator)
    build.funding(scene.plans[0], approved=BILLION, pledged=BILLION, decision=amendment)
    assert above_rows(public_page(budget)) == [
        f"Budget for 3 action plans of 2025/26 11 billion rials 10 in cash and 1 in kind {LAST_YEAR}"
    ]


def test_part_of_year_is_not_compared(scene, facilitator):
    page = public_page(adopt(scene, facilitator, propose(scene.item, scene.plans[:1], scene.lines[:1])))
    assert above_rows(page) == ["1 action plan for 2025/26 6 billion rials"]


def test_two_years_keep_the_list(scene, facilitator):
    lines = [scene.lines[0], build.funding(scene.last_plan)]
    page = public_page(adopt(scene, facilitator, propose(scene.item, scene.plans, lines)))
    assert above_rows(page) == []
    assert "6,000,000,000" in page.text


def test_snapshot_rewinds_the_lead(scene, facilitator):
    decision = adopt(scene, facilitator, propose(scene.item, scene.plans))
    before = subjects.fingerprint(subjects.snapshot(decision))
    ActionPlan.objects.filter(pk=scene.plans[0].pk).update(lead=scene.college)
    assert subjects.fingerprint(subjects.snapshot(decision)) == before
