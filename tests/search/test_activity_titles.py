"""A plan is found by the public titles of its activities, in both languages."""

import pytest
import time_machine
from django.db.models import F

from actionplans.models import PlanProposal
from actionplans.services import propose_plans
from persian.jalali import today
from search import sources
from search.indexing import refresh_entries
from tests.actionplans.approved_plan import NOW, adopt, running_plan
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
FOUND = ["/en/progress/1403/plans/1/"]


@pytest.fixture
def plan(staff):
    with time_machine.travel(NOW):
        yield running_plan(staff)


def plans_found(client, text):
    refresh_entries()
    groups = client.get("/en/search/", {"q": text}).context["groups"]
    return [item["url"] for group in groups if group["kind"] == "plan" for item in group["items"]]


@pytest.mark.parametrize("title", ["Internships", "کارآموزی", "نشست مشترک"])
def test_activity_title_finds_plan(client, plan, title):
    assert plans_found(client, title) == FOUND


def test_older_index_gains_english_titles(client, plan, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(sources, "joined", lambda first, *_others: F(first))
        assert plans_found(client, "Internships") == []

    assert plans_found(client, "Internships") == FOUND


def test_unapproved_activities_are_not_found(client, plan):
    build.activity(plan, title_en="Hackathon")
    build.activity(build.plan(7, year=plan.year), title_en="Hackathon")

    assert plans_found(client, "Hackathon") == []


def test_proposed_title_waits_for_adoption(client, plan, staff):
    decision = build.decision(build.agenda_item(build.meeting(held_on=today())))
    payload = {"activities": [{"number": 1, "title_en": "Hackathon"}, {"number": 2}]}
    propose_plans(decision=decision, plans=[plan], act=PlanProposal.Act.AMEND, payload=payload, by=staff)
    assert plans_found(client, "Hackathon") == []

    adopt(staff)

    assert plans_found(client, "Hackathon") == FOUND
    assert plans_found(client, "Internships") == []
