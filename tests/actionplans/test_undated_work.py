"""Work that was given no dates gets no verdict before the year's last day."""

from dataclasses import replace
from decimal import Decimal

import pytest

from actionplans.domain.progress.arithmetic import year_figures
from actionplans.domain.progress.facts import BaselineFacts, PlanFacts, YearFacts
from actionplans.domain.progress.headline import headline_of
from tests.support.plan_facts import END, START, activity, amended, day, on, plan_of, random_plan, report

UNDATED = activity(last=366)


def without_dates(plan):
    rows = plan.baselines[0].activities
    return tuple(replace(row, start=plan.approved_on, finish=END, is_milestone=False) for row in rows)


@pytest.mark.parametrize("seed", range(4))
def test_never_short(seed):
    plan = random_plan(seed, 2, pace="0.3")
    plan = replace(plan, baselines=(replace(plan.baselines[0], activities=without_dates(plan)),))
    for number in range(1, 366, 7):
        figures = on(plan, number)
        assert figures.expected == figures.verified
        assert figures.status in ("on_track", "not_started")
        assert figures.display_status != "on_track"
        assert headline_of(figures).expected is None


@pytest.mark.parametrize("seed", range(4))
def test_once_dated_keeps_its_verdict(seed):
    plan = random_plan(seed, 2, pace="0.3")
    plan = amended(plan, 210, *without_dates(plan))
    assert all(on(plan, number).has_schedule for number in range(1, 366, 7))
    assert on(plan, 365).status in ("at_risk", "behind")


@pytest.mark.parametrize(
    ("row", "approved", "has_schedule"),
    [
        (activity(first=57, last=366), 57, False),
        (UNDATED, 57, False),
        (UNDATED, -20, False),
        (activity(first=58, last=366), 57, True),
        (activity(first=15, last=366), 57, True),
        (activity(last=366, dates_given=True), 57, True),
        (activity(first=15, last=366, dates_given=False), 57, False),
        (activity(last=365), 57, True),
        (activity(last=366, is_milestone=True), 57, True),
    ],
)
def test_what_is_undated(row, approved, has_schedule):
    assert on(plan_of(activities=[row], approved=approved), 30).has_schedule == has_schedule


def test_added_activity_has_its_own_approval():
    plan = amended(plan_of(), 100, activity("a", 50), activity("b", 50, first=100, last=366))
    assert [row.has_schedule for row in on(plan, 100).activities] == [True, False]


def test_dates_count_from_their_amendment():
    plan = amended(plan_of(activities=[UNDATED]), 100, activity())
    assert not on(plan, 99).has_schedule
    assert on(plan, 100).has_schedule


@pytest.mark.parametrize(
    ("entries", "number", "sentence", "api"),
    [
        ([report(365, 5)], 366, "In progress: 5.0% done", "on_track"),
        ([report(366, 5)], 366, "Behind schedule: 5.0% done, 100% expected", "behind"),
        ([report(300, 0)], 300, "Not started: 0% done", "not_started"),
        ([report(200, 5)], 300, "Update overdue: 5.0% done", "on_track"),
        ([], 300, "Update overdue: No progress has been reported", "not_started"),
    ],
)
def test_headline(english, entries, number, sentence, api):
    figures = on(plan_of(*entries, activities=[UNDATED]), number)
    assert headline_of(figures).sentence == sentence
    assert figures.status == api


@pytest.mark.parametrize(
    ("undated", "done", "shown"), [(25, 50, "on_track"), (26, 50, "in_progress"), (26, 10, "behind")]
)
def test_plan_over_a_quarter(undated, done, shown):
    rows = [activity("a", 100 - undated), activity("b", undated, last=366)]
    assert on(plan_of(report(100, done), activities=rows), 100).display_status == shown


@pytest.mark.parametrize(
    ("undated", "sentence"), [(25, "On track: 50.0% done, 50.0% expected"), (26, "50.0% of the work done")]
)
def test_year_over_a_quarter(english, undated, sentence):
    plans = tuple(
        PlanFacts(weight, (BaselineFacts(1, START, Decimal(weight), (row,)),), (report(100, 50),))
        for weight, row in ((undated, UNDATED), (100 - undated, activity()))
    )
    assert headline_of(year_figures(YearFacts(START, END, START, plans), day(100))).sentence == sentence
