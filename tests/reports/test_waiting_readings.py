"""A reading that waits behind a verified one, and the counts beside a headline with two figures."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans.models import ActionPlan, Verification
from council.models import ProgramYear
from tests.reports.shown import late_plans, section, shown, texts
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
JULY = dt.date(2024, 7, 21)
JANUARY = dt.date(2025, 1, 19)
FEBRUARY = dt.date(2025, 2, 18)
END = build.LAST_DAY_1403
YEAR = "/en/progress/1403/"
PLAN = "/en/progress/1403/plans/1/"
LIMIT = {"target": 150, "direction": "down"}


@pytest.fixture(autouse=True)
def last_day(time_machine):
    time_machine.move_to("2025-03-20T09:00Z")


def plan_with(verified, waiting, *, day=JULY, state="closed", **fields):
    """A completed plan with one indicator. Its verified reading is of ``day``, and the waiting one of 18 February."""
    plan = build.plan()
    build.activity(plan, verified=100, as_of=JULY)
    indicator = build.indicator(plan, unit_en="people", **fields)
    build.approve(plan)
    build.reading(indicator, verified, day, verified=verified)
    build.reading(indicator, waiting, FEBRUARY)
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state=state)
    return plan


def tile(client, url=PLAN):
    """All that follows the indicator's name."""
    node = shown(client.get(url)).one("li", class_="achievement")
    return node.text.removeprefix(node.one("h3").text).partition(" 1. ")[0].strip()


@pytest.mark.parametrize("state", ["closed", "running"])
def test_old_value_hides_no_result(client, state):
    plan_with(15, 60, target=50, state=state)

    assert tile(client) == "15 people (target 50) Last verified 21 July 2024 60 reported, not verified"


@pytest.mark.parametrize(
    ("state", "day", "date"), [("closed", JULY, "21 July 2024"), ("running", JANUARY, "19 January 2025")]
)
def test_broken_limit_is_not_met(client, state, day, date):
    plan_with(119, 410, day=day, state=state, **LIMIT)

    assert tile(client) == (
        f"119 people (target at most 150) Last verified {date} 410 reported, not verified Lower is better"
    )


def test_two_misses_are_not_reached(client):
    plan_with(17, 36, day=JANUARY, target=40)

    assert tile(client, YEAR) == "17 people (target 40) Not reached by 19 January 2025 36 reported, not verified"
    assert section(client.get(YEAR), "targets").text == "0 of 1 target met 1 not reached at the last reading"


def test_overdue_miss_is_not_reached(client):
    plan_with(17, 36, target=40, state="running")

    assert tile(client) == "17 people (target 40) Not reached by 21 July 2024 36 reported, not verified"


def test_two_hits_are_met(client):
    plan_with(51, 52, target=50)

    assert tile(client) == "51 people (target 50) Met Last verified 21 July 2024 52 reported, not verified"


def test_equal_values_are_given_once(client):
    plan_with(51, 51, target=50)

    assert tile(client) == "51 people (target 50) Met"


@pytest.mark.parametrize(
    ("verified", "waiting", "expected"),
    [(15, 60, "15 people (target 50)"), (15, 20, "15 people (target 50)"), (51, 60, "51 people (target 50) Met")],
)
def test_current_value_stands_alone(client, verified, waiting, expected):
    plan_with(verified, waiting, day=JANUARY, state="running", target=50)

    assert tile(client) == expected


def test_returned_reading_changes_nothing(client):
    reading = plan_with(119, 410, **LIMIT).indicators.get().readings.get(value=410)
    Verification.objects.create(reading=reading, verdict="returned", reason="No list", by=build.user())

    assert tile(client) == "119 people (target at most 150) Met Lower is better"


def test_close_values_are_not_shortened_alike(client):
    plan_with(2_010_000, 2_020_000, target=1_000_000)

    assert "2,020,000 reported, not verified" in tile(client)


def test_no_verdict_means_no_count(client):
    plan_with(15, 60, target=50)

    assert shown(client.get(YEAR)).all(id="targets") == []


def test_count_names_values_without_a_verdict(client):
    plan = plan_with(119, 410, **LIMIT)
    build.reading(build.indicator(plan, target=5), 6, verified=6)
    build.approve(plan)

    assert section(client.get(YEAR), "targets").text == "1 of 2 targets met 1 reported, not verified"


def test_next_year_quotes_both_values(client, time_machine):
    plan = plan_with(119, 410, **LIMIT)
    build.entry(plan.activities.get(), 70, END, fall_reason="Recounted")
    copy = build.plan(year=build.year(1404), copied_from=plan)
    build.activity(copy)
    build.indicator(copy, unit_en="people", copied_from=plan.indicators.get(), **LIMIT)
    build.approve(copy)
    time_machine.move_to("2025-05-01T09:00Z")

    page = client.get("/en/progress/1404/plans/1/history/")

    assert "119 Last verified 21 July 2024. 410 reported, not verified." in section(page, "indicators").text
    assert "Last verified 21 July 2024. 70.0% including unverified reports." in section(page, "years").text
    assert "target met" not in section(page, "years").text


def test_admin_gives_no_share_without_a_verdict(client, facilitator):
    plan = plan_with(119, 410, **LIMIT)
    client.force_login(facilitator)

    page = shown(client.get(reverse("admin:actionplans_plan_indicators", args=[plan.pk])))

    assert texts(page, "td", class_="col-progress") == ["Last verified 21 July 2024. 410 reported, not verified."]


def two_activities(*reports, state="closed"):
    """``reports``: of each activity, the verified and the waiting figure."""
    plan = build.plan()
    for verified, waiting in reports:
        activity = build.activity(plan, 50, verified=verified, as_of=FEBRUARY, finish=FEBRUARY)
        build.entry(activity, waiting, END, fall_reason="Recounted")
    build.approve(plan)
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state=state)


@pytest.mark.parametrize("url", [YEAR, PLAN])
def test_two_figures_hide_finished_activities(client, url):
    two_activities((20, 100), (20, 100))

    assert "activities finished" not in shown(client.get(url)).text


def test_lowered_activity_is_not_finished(client):
    two_activities((100, 70), (90, 90), state="running")

    assert "0 of 2 activities finished" in shown(client.get(PLAN)).text


def test_stopped_plan_dates_its_figure(client):
    two_activities((20, 45), (20, 45))
    ActionPlan.objects.update(state="stopped", stopped_by=build.adopted_decision(), stopped_on=END)

    headline = section(client.get(PLAN), "headline").text
    [delay] = late_plans(client.get(f"{YEAR}plans/"))

    assert "Last verified 18 February 45.0% including unverified reports." in headline
    assert "Last verified 18 February. 45.0% including unverified reports." in delay
    assert "Expected" not in delay


def test_compare_gives_both_figures(client):
    two_activities((20, 100), (20, 80))

    page = client.get("/en/progress/compare/")

    assert "20.0% of the work verified; 90.0% including unverified reports" in section(page, "curves").text
    assert ["Including unverified reports", "90.0"] in section(page, "table").rows()


def test_admin_pages_give_both_figures(client, facilitator):
    two_activities((20, 100), (20, 80))
    plan = ActionPlan.objects.get()
    client.force_login(facilitator)

    def text(name, key):
        return shown(client.get(reverse(f"admin:{name}", args=[key]))).text

    assert "80.0% including unverified reports" in text("actionplans_actionplan_change", plan.pk)
    assert "90.0% including unverified reports" in text("actionplans_actionplan_progress", plan.pk)
    assert text("actionplans_year", 1403).count("90.0% including unverified reports") == 2


def test_admin_withholds_completed(client, facilitator):
    two_activities((100, 70), (100, 70))
    ActionPlan.objects.update(state="completed")
    client.force_login(facilitator)

    page = shown(client.get(reverse("admin:actionplans_actionplan_change", args=[ActionPlan.objects.get().pk])))

    assert set(texts(page, "span", class_="status")) == {"Awaiting verification"}


def test_activity_gives_both_figures(client):
    two_activities((72, 81.5), (100, 100))

    row = section(client.get(PLAN), "activity-1").text

    assert "72.0% Awaiting verification Last verified 18 February. 81.5% including unverified reports." in row
    assert row.count("Last verified") == 1
