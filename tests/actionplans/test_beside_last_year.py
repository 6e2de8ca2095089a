"""Planning a year beside the last one: its results, its budgets and its late work."""

import datetime as dt

import pytest
import time_machine
from django.contrib.auth.models import Permission
from django.urls import reverse
from lxml import html

from actionplans.models import ActionPlan, Funding
from council.models import Cluster, ProgramYear
from tests.actionplans.build_plans import planning_year
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
MILLION = 10**6
AUTUMN = dt.date(2024, 10, 1)


@pytest.fixture
def old():
    plan = build.plan(title="Export fair")
    build.activity(plan, weight=50, title="Hall", finish=AUTUMN - dt.timedelta(days=1), reported=40, verified=40)
    build.activity(plan, weight=25, title="Stands", finish=AUTUMN - dt.timedelta(days=1))
    build.activity(plan, weight=25, title="Fair", finish=AUTUMN)
    build.approve(plan)
    return plan


@pytest.fixture
def year(old):
    Cluster.objects.update(years=4)
    return planning_year(1404)


def line(plan, millions, **fields):
    return build.funding(plan, approved=millions * MILLION, **{"institution": build.institution("parks")} | fields)


def past_cells(client, part="tbody"):
    page = html.fromstring(client.get(reverse("admin:actionplans_year", args=[1404])).text)
    return [" ".join(cell.text_content().split()) for cell in page.xpath(f"//{part}//td[@class='past']//p")]


def begin_url():
    return reverse("admin:actionplans_begin", args=[1404])


def copy(client, **values):
    submit_form(client, begin_url(), values, button="Copy to 1404")
    return list(Funding.objects.filter(plan__year__year=1404).values_list("subject", "pledged"))


def test_continued_plan_shows_last_year(desk, old, year):
    build.payment(line(old, 900), 300 * MILLION)
    build.payment(line(old, 100, kind="in_kind"), 50 * MILLION)
    build.plan(year=year, copied_from=old)
    build.plan(year=year)

    money, progress = past_cells(desk)

    assert money == "In 1403 so far: 1,000 approved 300 paid 50 in kind"
    assert "20.0%" in progress


def test_no_payment_is_not_zero(desk, old, year):
    line(old, 900)
    build.plan(year=year, copied_from=old)
    ProgramYear.objects.filter(year=1403).update(state="closed")

    assert past_cells(desk)[0] == "In 1403: 900 approved no payments recorded"


def test_total_says_that_it_has_other_plans(desk, old, year):
    build.plan(year=year, copied_from=old)

    assert "all of that year" not in past_cells(desk, "tfoot")[1]

    ended = build.plan()
    build.activity(ended)
    build.approve(ended)

    assert "all of that year" in past_cells(desk, "tfoot")[1]


def test_new_plans_have_no_last_year(desk, year):
    build.plan(year=year)

    assert past_cells(desk, "table") == []


def test_budgets_stay_behind_by_default(desk, old, year):
    line(old, 900)

    assert copy(desk) == []
    assert year.plans.exists()


def test_budget_becomes_a_request(desk, old, year):
    build.payment(line(old, 900, subject="Rent", kind="in_kind", pledged_on=build.APPROVAL_DAY))
    copy(desk, budgets=True)
    request = Funding.objects.get(plan__year=year)

    assert (request.pledged, request.kind, request.institution.key) == (900 * MILLION, "in_kind", "parks")
    assert (request.approved, request.decision, request.pledged_on) == (None, None, None)


def test_only_lines_in_force_are_copied(desk, old, year):
    line(old, 900, subject="Raised")
    line(old, 100, subject="Raised", raised_from=900 * MILLION)
    line(old, 70, subject="Stopped")
    line(old, 30, subject="Stopped", raised_from=70 * MILLION, ended_on=AUTUMN)
    line(old, 0, subject="Cut")
    build.funding(old, subject="Only pledged")

    assert copy(desk, budgets=True) == [("Raised", 1000 * MILLION)]


def test_part_of_a_plan_gets_no_budget(desk, old, year):
    line(old, 900)

    assert copy(desk, budgets=True, activity=[old.activities.first().pk]) == []
    assert ActionPlan.objects.filter(year=year).exists()


def test_copying_budgets_needs_the_permission(desk, old, year):
    line(old, 900)
    Permission.objects.get(codename="add_funding").group_set.clear()

    assert "Also copy the budgets" not in desk.get(begin_url()).text

    desk.post(begin_url(), {"plan": old.pk, "activity": [row.pk for row in old.activities.all()], "budgets": "on"})

    assert year.plans.get().fundings.count() == 0


def test_only_late_work_is_marked(client, facilitator, year):
    with time_machine.travel(dt.datetime.combine(AUTUMN, dt.time(9), dt.UTC)):
        client.force_login(facilitator)
        page = html.fromstring(client.get(begin_url()).text)

    marks = [label.xpath("normalize-space(span)") for label in page.xpath("//label[input/@name='activity']")]
    assert marks == ["late, 40.0%", "late, no report", ""]
