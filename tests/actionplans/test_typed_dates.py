"""An activity records whether it was given dates, on every way in, and its versions and copies keep the answer."""

import datetime as dt

import pytest

from actionplans import services
from actionplans.domain.progress.figures import plan_progress
from actionplans.models import ActionPlan, Activity, BaselineActivity
from actionplans.services.drafts import Draft, write_drafts
from actionplans.services.opening import take_along
from tests.actionplans import build_plans, editing
from tests.spreadsheets.answering import settle
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.paper import approve_on_paper

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DEY = dt.date(2024, 12, 25)
BAHMAN = dt.date(2025, 2, 1)


@pytest.fixture
def year():
    return build_plans.planning_year()


@pytest.fixture
def approve(year, staff):
    def approve_in_dey(plan):
        build_plans.decide(year, (plan, "approve", {}), day=DEY, by=staff)
        services.approve_year(year=year, by=staff)
        return ActionPlan.objects.get(pk=plan.pk)

    return approve_in_dey


@pytest.fixture
def title_only(year, staff):
    [plan] = write_drafts(year=year, drafts=[Draft(ActionPlan(title="Fair", weight=100))], by=staff)
    return plan


def is_dated(plan):
    progress = plan_progress(ActionPlan.objects.get(pk=plan.pk), day=BAHMAN)
    return all(row.has_schedule for row in progress.figures.activities)


def amend(plan, staff, **values):
    payload = {"activities": [{"number": 1, **values}]}
    return build_plans.decide(plan.year, (plan, "amend", payload), day=BAHMAN, by=staff)


@pytest.mark.parametrize(
    ("start", "finish", "expected"),
    [
        ("1403/01/15", "1403/12/30", True),
        ("1403/01/01", "", True),
        ("", "1403/11/30", True),
        ("", "", False),
    ],
)
def test_form_records_dates(title_only, approve, staff_client, start, finish, expected):
    editing.edit(staff_client, title_only, **editing.new_row(start=start, finish=finish))
    assert is_dated(approve(title_only)) == expected
    assert BaselineActivity.objects.get().has_dates == expected


def test_start_typed_over_a_blank_counts(title_only, staff_client):
    editing.edit(staff_client, title_only, **editing.new_row(start="", finish=""))
    editing.edit(staff_client, title_only, activities__0__title="Renamed")
    assert Activity.objects.get().has_dates is False
    editing.edit(staff_client, title_only, activities__0__start="1403/01/01")
    assert Activity.objects.get().has_dates is True


def test_paper_entry_records_dates(year, staff):
    rows = [Activity(title="Typed", weight=None, start=year.start), Activity(title="Blank", weight=None)]
    write_drafts(year=year, drafts=[Draft(ActionPlan(title="Fair", weight=100), activities=rows)], by=staff)
    approve_on_paper(year, build.user(is_superuser=True))
    assert list(BaselineActivity.objects.values_list("has_dates", flat=True)) == [True, False]


def test_old_title_only_plan_stays_undated(year, approve, staff):
    plan = build.plan(year=year)
    build.activity(plan, is_start_blank=True)
    plan = approve(plan)
    amend(plan, staff, weight="100.00", start=str(DEY), finish=str(year.end))
    assert not is_dated(plan)


def test_amended_dates_count(title_only, approve, staff):
    plan = approve(title_only)
    amend(plan, staff, start="2024-04-03")
    assert is_dated(plan)


@pytest.mark.parametrize(
    ("start", "recorded", "expected"),
    [(DEY, None, False), (dt.date(2024, 4, 3), None, True), (DEY, True, True), (dt.date(2024, 3, 20), False, False)],
)
def test_copy_keeps_the_answer(year, approve, staff, start, recorded, expected):
    plan = build.plan(year=year)
    row = build.activity(plan, start=start, has_dates=recorded)
    [copy] = take_along(year=build_plans.planning_year(1404), chosen={approve(plan): [row]}, by=staff)
    assert copy.activities.get().has_dates == expected


@pytest.fixture
def upload(staff_client):
    build_plans.planning_year(1404)

    def send(*rows):
        wizard = settle(Wizard(staff_client, "plans", list(rows)), existing="replace")
        wizard.accept()
        return wizard

    return send


def test_import_records_dates(upload):
    periods = {
        "1404/01/15 تا 1404/12/29": True,
        "فروردین تا اسفند": True,
        "تا پایان آذر": True,
        "مستمر": False,
        "در طول سال": False,
        "1404": False,
        "تا پایان سال": False,
        "": False,
    }
    upload(["Plan", "Activity", "Period"], *(["Fair", f"Step {n}", text] for n, text in enumerate(periods)))
    assert list(Activity.objects.values_list("has_dates", flat=True)) == list(periods.values())


def test_second_import_follows_its_dates(upload):
    heads = ["Project", "Start", "Finish"]
    for start, finish, expected in [("مستمر", "", False), ("", "1404/12/29", False), ("1404/01/01", "", True)]:
        upload(heads, ["Fair", start, finish])
        assert Activity.objects.get().has_dates == expected


def test_import_counts_replaced_drafts_apart(upload, staff_client):
    upload(["Plan", "Activity"], ["Fair", "Hall"])
    wizard = upload(["Plan", "Activity"], ["Fair", "Stands"], ["Brand", "Logo"])
    assert "1 plan was added to the year as a draft. 1 draft was replaced." in staff_client.get(wizard.page.url).text
