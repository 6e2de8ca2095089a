"""A finding follows the plans that address it: their stop dates, and revoked or redated decisions."""

import datetime as dt
from types import SimpleNamespace

import pytest
import time_machine
from django.urls import reverse

from actionplans.services import propose_plans
from council.services import adopt_decision
from council.services.meeting_dates import correct_meeting_date
from council.services.revoking import revoke_decision
from editions.domain.document.year import gap_facts
from market.models import Finding
from market.services.finding_sync import sync_findings
from market.services.findings import settle_decided_plans
from tests.actionplans import build_plans
from tests.council.build_council import proposal, ready
from tests.market import build_findings as make
from tests.support import build

pytestmark = pytest.mark.django_db
JUNE, JULY, AUGUST, OCTOBER = (dt.date(2024, month, 10) for month in (6, 7, 8, 10))


def on(day):
    return time_machine.travel(dt.datetime.combine(day, dt.time(9), dt.UTC))


def standing():
    return Finding.objects.values_list("state", "addressed_on").get()


def decide(plan, act, day, by, **payload):
    decision = build_plans.decide(plan.year, (plan, act, payload), day=day, by=by)
    settle_decided_plans(decision, by)
    return decision


@pytest.fixture
def plan(facilitator):
    """Linked to an accepted gap in June, and approved on 10 July."""
    build.cluster()
    made = build_plans.draft(build_plans.planning_year(), "100")
    make.link(make.finding("accepted"), made, linked_on=JUNE)
    decide(made, "approve", JULY, facilitator)
    made.refresh_from_db()
    return made


def test_it_is_addressed_from_the_day_of_the_decision_not_the_day_that_was_recorded(plan):
    assert standing() == ("addressed", JULY)


def test_a_plan_addresses_it_until_its_stop_date(client, plan, facilitator):
    with on(AUGUST):
        decide(plan, "stop", AUGUST, facilitator, stopped_on=OCTOBER.isoformat())
        sync_findings()
        assert standing() == ("addressed", JULY)
        assert client.get(reverse("market:board")).context["page"][0].links.get().is_live
    with on(OCTOBER):
        sync_findings()
    assert standing() == ("accepted", None)


def adopt(decision, plan, act, by):
    """Through the council's own service, so that the decision can be revoked."""
    plan.refresh_from_db()
    propose_plans(decision=decision, plans=[plan], act=act, payload={}, by=by)
    adopt_decision(decision=decision, by=by)
    decision.refresh_from_db()
    return decision


def test_a_revocation_restores_what_the_decision_changed(facilitator):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    make.link(make.finding("accepted"), plan, linked_on=JUNE)
    approval = adopt(ready(3, 3), plan, "approve", facilitator)
    addressed = ("addressed", max(JUNE, approval.adopted_on))
    assert standing() == addressed
    stop = adopt(proposal(approval.agenda_item.meeting), plan, "stop", facilitator)
    assert standing() == ("accepted", None)

    revoke_decision(decision=stop, by=facilitator, why="اشتباه")
    assert standing() == addressed
    revoke_decision(decision=approval, by=facilitator, why="اشتباه")
    assert standing() == ("accepted", None)


def test_a_second_plan_that_takes_over_without_a_break_keeps_the_first_day(plan, facilitator):
    second = build_plans.draft(plan.year, "0")
    build.approve(second, build.adopted_decision(build.agenda_item(build.meeting(held_on=AUGUST))))
    make.link(Finding.objects.get(), second, linked_on=AUGUST)
    decide(plan, "stop", OCTOBER, facilitator)

    assert standing() == ("addressed", JULY)


def test_it_follows_a_corrected_date_of_the_meeting(plan, facilitator):
    meeting = plan.approved_by.agenda_item.meeting
    lines = correct_meeting_date(meeting=meeting, held_on=AUGUST, reason="اشتباه", by=facilitator)

    assert len([line for line in lines if str(Finding.objects.get()) in line]) == 1
    assert standing() == ("addressed", AUGUST)


def test_an_annual_report_does_not_list_a_gap_as_closed_on_a_returned_report():
    _row, proof = make.closed()
    records = SimpleNamespace(entry_keys={}, reading_keys={proof.pk: proof.key})
    assert [gap["state"] for gap in gap_facts(proof.plan.year, OCTOBER, records)["gaps"]] == ["closed"]
    make.give_back(proof)

    facts = gap_facts(proof.plan.year, OCTOBER, records)
    assert (facts["closed"], [(gap["state"], gap["closed_by"]) for gap in facts["gaps"]]) == (0, [("addressed", None)])


def test_year_end_report_counts_gap_closed_afterwards():
    _row, proof = make.closed(closed_on=dt.date(2025, 3, 25))
    year, records = proof.plan.year, SimpleNamespace(entry_keys={}, reading_keys={proof.pk: proof.key})

    facts = gap_facts(year, year.end, records)

    assert facts["closed"] == 1
    assert [(gap["closed_on"], gap["closed_by"]) for gap in facts["gaps"]] == [("2025-03-25", proof.key)]
    assert gap_facts(year, year.end - dt.timedelta(days=1), records)["closed"] == 0
