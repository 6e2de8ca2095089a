"""Sentences of the public pages that must hold in an office without a supervisor, and across years."""

import datetime as dt

import pytest
from django.urls import reverse

from tests.reports.shown import section
from tests.support import build
from tests.support.paper import approve_on_paper, drafts

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture
def reported():
    plan = build.plan()
    activity = build.activity(plan, reported=40)
    build.approve(plan)
    return activity


def labels(client, activity):
    urls = ["/en/progress/1403/plans/1/history/", reverse("admin:actionplans_activity_progress", args=[activity.pk])]
    texts = [client.get(url).text for url in urls]
    return [label for text in texts for label in (">awaiting the supervisor<", ">Not verified<") if label in text]


def test_nobody_is_awaited_without_a_supervisor(client, reported, facilitator):
    client.force_login(facilitator)

    assert labels(client, reported) == [">Not verified<"] * 2


def test_a_supervisor_is_awaited(client, reported, supervisor):
    client.force_login(supervisor)

    assert labels(client, reported) == [">awaiting the supervisor<"] * 2


def next_years_decision(text, **fields):
    meeting = build.meeting(year=build.year(1404, state="planning"), held_on=dt.date(2025, 4, 20), state="published")
    return build.adopted_decision(build.agenda_item(meeting), text_en=text, **fields)


def test_latest_decision_is_of_any_year(client, reported):
    next_years_decision("The new plans are approved.")

    response = client.get("/en/")

    assert "2024/25" in section(response, "plans").text
    assert "The new plans are approved." in section(response, "decisions").text


def test_latest_decision_is_not_confidential(client, reported):
    next_years_decision("Secret", confidential_until=dt.date(2099, 1, 1))

    assert "1403/01-01" in section(client.get("/en/"), "decisions").text


def test_paper_decision_counts_no_plans(client, staff):
    year = build.year(state="planning")
    drafts(year, None, None)
    decision = approve_on_paper(year, staff)

    heading = section(client.get(f"/en/council/decisions/{decision.slug}/"), "plans").one("h2")

    assert heading.text == "Action plans"


@pytest.mark.parametrize("is_sample", [True, False])
def test_institution_total_names_its_scope(client, is_sample):
    plan = build.plan(is_sample=is_sample)
    build.activity(plan)
    build.approve(plan)
    funding = build.funding(plan, approved=1_000_000)

    total = section(client.get(f"/en/council/institutions/{funding.institution.key}/"), "paid").text

    assert "all years together" in total
    assert ("sample data" in total) == is_sample


def test_approved_plans_await_their_total(client):
    plan = build.plan(year=build.year(state="planning"))
    build.activity(plan)
    build.approve(plan)

    for path in ("", "progress/1403/", "progress/1403/plans/", "progress/compare/"):
        assert "The council has approved 1 plan. The year’s total is not shown yet." in client.get(f"/en/{path}").text
