"""Which figure decides whether a plan fell short, and what is never overdue."""

from dataclasses import replace
from decimal import Decimal

import pytest

from actionplans.domain.progress.arithmetic import next_due, year_figures
from actionplans.domain.progress.facts import Status, Unrated, YearFacts
from actionplans.domain.progress.headline import headline_of
from actionplans.domain.progress.status_rules import fell_short, shortfall
from actionplans.domain.progress.timing import Timing
from tests.support.plan_facts import END, START, activity, day, on, plan_of, report, waiting

pytestmark = pytest.mark.usefixtures("english")
TWO = [activity("a", 50, 1, 100), activity("b", 50, 101, 200)]
CUT = replace(report(200, 100, "b"), verified_percent=Decimal(60))


@pytest.mark.parametrize(
    ("entries", "points"),
    [
        ([], 100),
        ([waiting(100, 100), waiting(200, 100, "b")], 0),
        ([waiting(100, 100), waiting(200, 40, "b")], 30),
        ([report(50, 50), waiting(100, 100), waiting(150, 100, "b")], 0),
        ([report(100, 100), report(120, 20, "b")], 40),
        ([report(100, 100), report(120, 80, "b"), waiting(130, 20, "b")], 40),
        ([waiting(100, 100), replace(CUT, as_of=day(150))], 20),
        ([waiting(100, 100), replace(waiting(200, 100, "b"), verdict="returned")], 50),
    ],
)
def test_newest_reports_decide_without_verification(entries, points):
    figures = on(plan_of(*entries, activities=TWO), 366, is_closed=True)

    assert shortfall(figures) == points
    assert fell_short(figures) == bool(points)


def test_verified_figure_decides_with_a_verdict():
    figures = on(plan_of(report(100, 100), CUT, waiting(210, 100, "b"), activities=TWO), 366, is_closed=True)

    assert shortfall(figures) == 20


def test_report_is_compared_on_its_own_date():
    figures = on(plan_of(waiting(100, 100), waiting(190, 50, "b"), activities=TWO), 195)

    assert figures.display_status == Unrated.UNVERIFIED
    assert shortfall(figures) == 20


def test_waiting_report_on_pace_is_no_delay():
    figures = on(plan_of(report(10, 5), waiting(150, 70)), 160)

    assert figures.display_status == Unrated.AWAITING
    assert shortfall(figures) == 5
    assert not fell_short(figures)


def test_waiting_report_past_deadline_is_a_delay():
    figures = on(plan_of(report(10, 10), waiting(150, 90), waiting(150, 50, "b"), activities=TWO), 160)

    assert shortfall(figures) == 5
    assert fell_short(figures)


def test_almost_complete_is_no_delay():
    assert not fell_short(on(plan_of(report(200, 95)), 366, is_closed=True))


def test_any_shortfall_counts_once_all_is_due():
    assert fell_short(on(plan_of(report(200, 95)), 210))


def test_any_shortfall_counts_once_overdue():
    figures = on(plan_of(report(50, 25)), 157)

    assert figures.display_status == Unrated.UPDATE_OVERDUE
    assert shortfall(figures) == 5
    assert fell_short(figures)


def test_any_shortfall_counts_once_stopped():
    figures = on(replace(plan_of(report(50, 25)), stopped_on=day(55)), 60)

    assert shortfall(figures) == 5
    assert fell_short(figures)


def test_work_reported_complete_is_never_overdue():
    figures = on(plan_of(report(50, 25), waiting(200, 100)), 366)

    (row,) = figures.activities
    assert figures.display_status == Unrated.AWAITING
    assert row.display_status == Unrated.AWAITING
    assert not row.missed_deadline
    assert next_due(figures) is None


def test_complete_report_hides_no_other_delay():
    figures = on(plan_of(report(50, 50), waiting(100, 100), activities=TWO), 366)

    assert figures.display_status == Unrated.UPDATE_OVERDUE
    assert next_due(figures).facts.activity == "b"


def test_unverified_plan_between_activities_is_not_overdue():
    plan = plan_of(waiting(50, 100), activities=[activity("a", 50, 1, 50), activity("b", 50, 300, 350)])

    assert headline_of(on(plan, 299)).caveats == []
    assert headline_of(on(plan, 300)).caveats == ["Update overdue."]


def test_complete_report_leaves_the_years_api_flag():
    reports = {1: [report(50, 25)], 2: [report(50, 25), waiting(200, 100)], 3: [waiting(360, 50)]}
    plans = [
        replace(plan, number=number, baselines=(replace(plan.baselines[0], weight=Decimal(weight)),))
        for (number, entries), weight in zip(reports.items(), (30, 30, 40), strict=True)
        for plan in [plan_of(*entries)]
    ]

    assert year_figures(YearFacts(START, END, START, tuple(plans), timing=Timing(end=END)), day(365)).update_overdue


def year_headline(percent, *, today, shown=366):
    plan = plan_of(report(360, percent), activities=[activity(first=2, last=365)])
    facts = YearFacts(START, END, START, (plan,), timing=Timing(end=END, today=day(today)))
    return headline_of(year_figures(facts, day(shown)))


def test_ended_year_leads_with_its_figure():
    assert year_headline(95, today=367).sentence == "95.0% of the work done"


def test_year_is_on_track_up_to_its_last_day():
    assert year_headline(95, today=366).status == Status.ON_TRACK
    assert year_headline(95, today=400, shown=365).status == Status.ON_TRACK


def test_ended_year_keeps_a_late_verdict():
    assert year_headline(85, today=367).status == Status.AT_RISK
