"""The status rule: seeded properties over every day of a year, then its boundaries."""

import datetime as dt
import random
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction
from itertools import pairwise

import pytest

from actionplans.arithmetic import plan_figures, series
from actionplans.facts import ActivityFacts, BaselineFacts, EntryFacts, PlanFacts, Timing, YearFacts
from persian import jalali

START, END = jalali.year_bounds(1403)
ALLOWANCES = {1: 66, 2: 97, 3: 128}
RANKS = {"update_overdue": 0, "behind": 1, "at_risk": 2, "not_started": 3, "unverified": 3, "on_track": 4, "done": 5}
SEEDS = range(12)
each_interval = pytest.mark.parametrize("interval", ALLOWANCES)


def day(number):
    return START + dt.timedelta(days=number - 1)


def activity(name="a", weight=100, first=1, last=200, **more):
    return ActivityFacts(name, Decimal(weight), day(first), day(last), **more)


def report(number, percent, name="a"):
    return EntryFacts(number, name, day(number), Decimal(percent), "verified", Decimal(percent))


def plan_of(*entries, activities=None, approved=1):
    return PlanFacts(1, (BaselineFacts(1, day(approved), Decimal(100), tuple(activities or [activity()])),), entries)


def amended(plan, number, *activities):
    return replace(plan, baselines=(*plan.baselines, BaselineFacts(2, day(number), Decimal(100), activities)))


def on(plan, number, **timing):
    return plan_figures(plan, day(number), plan.approved_on, Timing(end=END, **timing))


def due(row, date):
    """The planned percentage, calculated apart from the code under test."""
    if row.is_milestone:
        return Decimal(100 * (date >= row.finish))
    days = (row.finish - row.start).days + 1
    return Decimal(100 * max(0, min(days, (date - row.start).days + 1))) / days


def random_plan(seed, interval, pace="1"):
    """Reports come once an interval, at the end or in the middle of a month. Each is verified within 35 days."""
    rng = random.Random(seed)  # noqa: S311  (test data)
    edges = [0, *sorted(rng.sample(range(1, 100), rng.randint(0, 4))), 100]
    rows = [
        activity(low, high - low, *sorted(rng.sample(range(1, 367), 2)), is_milestone=rng.random() < 0.2)
        for low, high in pairwise(edges)
    ]
    approved, entries = rng.choice([1, 57, 200]), []
    for row in rows:
        early = dt.timedelta(days=rng.randint(1, 25) if seed % 2 else 0)
        for date in sorted({END, *(end - early for end in jalali.month_ends(1403)[interval - 1 :: interval])}):
            if date >= day(approved) and due(row, date):
                percent = round(due(row, date) * Decimal(pace), 2)
                verified_on = date + dt.timedelta(days=rng.choice([0, 35, rng.randint(1, 34)]))
                entries.append(
                    EntryFacts(len(entries), row.activity, date, percent, "verified", percent, date, verified_on)
                )
                if percent == 100:
                    break
    return plan_of(*entries, activities=rows, approved=approved)


def every_day(plan, interval):
    """Each day of the year and of the months after it, with the figures from what had been verified by then."""
    for number in range(1, 500):
        known = replace(plan, entries=tuple(entry for entry in plan.entries if entry.verdict_on <= day(number)))
        yield day(number), on(known, min(number, 366), interval=interval, today=day(number))


@each_interval
def test_punctual_plan_is_never_late(interval):
    for seed in SEEDS:
        for today, figures in every_day(random_plan(seed, interval), interval):
            shown = {row.display_status for row in (figures, *figures.activities)}
            assert not shown & {"at_risk", "behind", "update_overdue"}, (seed, today)
            assert not any(row.missed_deadline for row in figures.activities), (seed, today)
        assert figures.status == "done"


@each_interval
def test_seventy_percent_is_behind(interval):
    for seed in SEEDS:
        days = every_day(random_plan(seed, interval, pace="0.7"), interval)
        assert {figures.display_status for _day, figures in days if figures.has_verification} == {"behind"}, seed


@each_interval
def test_higher_figure_is_never_worse(interval):
    for seed in SEEDS:
        rng = random.Random(seed)  # noqa: S311  (test data)
        plan = random_plan(seed, interval, pace=rng.choice(["0.75", "0.9", "0.97"]))
        lower = tuple(entry for entry in plan.entries if rng.random() < 0.7)
        higher = tuple(replace(one, verified_percent=min(one.percent + rng.choice([0, 3, 100]), 100)) for one in lower)
        histories = (every_day(replace(plan, entries=entries), interval) for entries in (lower, higher))
        for (today, low), (_today, high) in zip(*histories, strict=True):
            assert RANKS[high.display_status] >= RANKS[low.display_status], (seed, today)
            assert RANKS[high.status] >= RANKS[low.status], (seed, today)


@each_interval
def test_silent_plan_is_flagged(interval):
    flagged = set()
    for seed in SEEDS:
        plan = random_plan(seed, interval)
        plan = replace(plan, entries=tuple(entry for entry in plan.entries if entry.as_of < day(20 * seed)))
        last_heard = max([plan.approved_on, *(entry.as_of for entry in plan.entries)])
        for today, figures in every_day(plan, interval):
            cutoff = today - dt.timedelta(days=ALLOWANCES[interval])
            is_owed = any(row.verified != 100 and due(row.facts, cutoff) for row in figures.activities)
            assert figures.update_overdue == (is_owed and last_heard < cutoff), (seed, today)
            flagged.add(figures.update_overdue)
    assert flagged == {True, False}


def test_published_example():
    plan = plan_of(report(60, 30))
    assert on(plan, 110).planned == 55
    assert on(plan, 110).expected == 30
    assert on(plan, 157).display_status == "on_track"
    assert on(plan, 158).display_status == "update_overdue"
    assert on(plan, 300).status == "on_track"


def test_leaving_work_out_does_not_pay():
    rows = [activity("a", 50), activity("b", 50)]
    figures = on(plan_of(report(20, 10, "b"), report(197, "98.5"), activities=rows), 197)
    assert figures.display_status == "behind"
    assert figures.left_out == 1
    assert figures.comparison_dates == (day(100), day(197))


def test_finished_and_future_work_is_not_left_out():
    rows = [activity("a", 50), activity("b", 25, last=20), activity("c", 25, first=70)]
    figures = on(plan_of(report(20, 100, "b"), report(60, 30), activities=rows), 90)
    assert figures.left_out == 0
    assert figures.comparison_dates == (day(60), day(60))


def test_late_approval_leaves_time_to_verify():
    plan = plan_of(report(190, 95), activities=[activity("a", 50), activity("b", 50)], approved=180)
    assert on(plan, 277).display_status == "on_track"
    assert on(plan, 278).display_status == "behind"


@pytest.mark.parametrize(("last", "expected"), [(100, 30), (300, 20)])
def test_older_report_meets_the_lower_schedule(last, expected):
    assert on(amended(plan_of(report(60, 30)), 70, activity(last=last)), 80).expected == expected


def test_old_schedule_ends_at_the_cutoff():
    assert on(amended(plan_of(report(60, 30)), 70, activity(last=100)), 177).expected == 80


def test_added_activity_owes_no_report_yet():
    plan = amended(plan_of(report(180, 90)), 190, activity("a", 50), activity("b", 50))
    assert on(plan, 195).display_status == "on_track"


def test_stopped_plan_owes_no_update():
    figures = on(replace(plan_of(report(20, 10)), stopped_on=day(30)), 180)
    assert figures.display_status == "stopped"
    assert figures.expected == 90


def test_closing_compares_with_all_work():
    plan = plan_of(report(305, "83.33"), activities=[activity(last=366)])
    assert on(plan, 366, today=day(367)).display_status == "on_track"
    assert on(plan, 366, today=day(403)).display_status == "update_overdue"
    assert on(plan, 366, is_closed=True).display_status == "at_risk"
    assert on(plan, 365, is_closed=True, today=day(900)).display_status == "on_track"


def test_last_day_report_never_expires():
    assert on(plan_of(report(366, 90)), 366, today=day(900)).display_status == "at_risk"


def test_curve_has_only_months_with_reports():
    facts = YearFacts(START, END, START, (plan_of(report(45, 20)),), tuple(jalali.month_ends(1403)))
    (point,) = (point for point in series(facts, END) if point.verified is not None)
    assert point.verified_up_to == day(45)
    assert point.expected == Fraction(45, 2)
