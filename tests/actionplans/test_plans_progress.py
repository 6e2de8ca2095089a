"""“Plans” for everybody who may see plans, with their progress once the year has begun."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine

from tests.actionplans import build_plans
from tests.simulation.browser import Browser, words_of
from tests.support import build

pytestmark = pytest.mark.django_db
PLANS = "/en/admin/actionplans/actionplan/planning/"


def opened(user, path=PLANS):
    return Browser(user, lambda: None).get(path)


def cells(page, name):
    return [words_of(cell) for cell in page.tree.xpath(f"//tbody//td[contains(@class, '{name}')]")]


@time_machine.travel(dt.datetime(2024, 9, 25, 8, tzinfo=dt.UTC))
def test_progress_and_status_are_the_public_ones(supervisor):
    verified, reported = (
        build.activity(build.plan(weight=Decimal(50)), finish=dt.date(2025, 3, 1)) for _plan in range(2)
    )
    for activity in (verified, reported):
        build.approve(activity.plan)
    build.entry(verified, Decimal(90), verified=Decimal(12))
    build.entry(reported, Decimal(40))

    page = opened(supervisor)
    public = opened(None, f"/en/progress/1403/plans/{verified.plan.number}/").text

    assert cells(page, "measure") == ["12.0%", "40.0%"]
    assert cells(page, "readiness")[0] == "Behind schedule"
    assert cells(page, "readiness")[1].startswith("Not verified")
    assert "Behind schedule" in public
    assert "12.0%" in public


def test_a_year_in_planning_shows_no_progress(facilitator):
    build_plans.draft(build_plans.planning_year(), "30")
    page = opened(facilitator)
    assert cells(page, "measure") == []
    assert len(cells(page, "readiness")) == 1


def test_readers_get_the_last_year_instead_of_the_form(supervisor):
    build.year(1401)
    assert opened(supervisor, f"{PLANS}?open").url.endswith("/year/1401/")


def test_readers_get_the_list_without_a_year(supervisor):
    assert opened(supervisor).url.endswith("/actionplans/actionplan/")


def test_readers_cannot_open_a_year(client, supervisor):
    client.force_login(supervisor)
    assert client.post(PLANS).status_code == 403
