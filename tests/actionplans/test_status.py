"""The status rule: seeded properties over every day of a year, then its boundaries."""

import datetime as dt
import random
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

import pytest

from actionplans.domain.progress.arithmetic import series, year_figures
from actionplans.domain.progress.facts import BaselineFacts, PlanFacts, YearFacts
from actionplans.domain.progress.headline import headline_of
from actionplans.domain.progress.timing import Timing
from persian import jalali
from tests.support.plan_facts import (
    END,
    START,
    activity,
    amended,
    day,
    due,
    every_day,
    on,
    plan_of,
    random_plan,
    report,
    waiting,
)

ALLOWANCES = {1: 66, 2: 97, 3: 128}
RANKS = {"update_overdue": 0, "behind": 1, "at_risk": 2, "not_started": 3, "no_report": 3, "on_track": 4, "done": 5}
SEEDS = range(12)
each_interval = pytest.mark.parametrize("interval", ALLOWANCES)


@each_interval
def test_punctual_plan_is_never_late(interval):
    for seed in SEEDS:
        for today, figures in every_day(random_plan(seed, interval), interval):
            shown = {row.display_status for row in (figures, *figures.activities)}
            assert not shown & {"at_risk", "behind", "update_overdue"}, (seed, today)
            assert not any(row.missed_deadline for row in figures.activities), (seed, today)
        assert figures.status == "done"


@each_interval
def test_slow_plan_is_rated_by_points(interval):
    """At 70% of its schedule, a plan is flagged once a third is expected, and behind from two thirds."""
    seen = set()
    for seed in SEEDS:
        for today, figures in every_day(random_plan(seed, interval, pace="0.7"), interval):
            if figures.has_verification:
                thirds = min(int(figures.expected * 3 / 100), 2)
                assert figures.display_status == ["on_track", "at_risk", "behind"][thirds], (seed, today)
                seen.add(thirds)
    assert seen == {0, 1, 2}


@pytest.mark.parametrize(("delay", "worst"), [(7, "on_track"), (60, "at_risk"), (90, "behind")])
def test_delay_decides_the_worst_status(delay, worst):
    row = activity(last=365)
    plan = plan_of(*(report(end, round(due(row, day(end - delay)), 2)) for end in range(30, 366, 30)), activities=[row])
    assert min((on(plan, number).status for number in range(120, 366)), key=RANKS.get) == worst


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
    figures = on(plan_of(report(20, 10, "b"), report(197, "98.5"), activities=rows), 198)
    assert figures.display_status == "behind"
    assert figures.left_out == 1
    assert headline_of(figures).covers == (1, 2)


def test_finished_and_future_work_is_not_left_out():
    rows = [activity("a", 50), activity("b", 25, last=20), activity("c", 25, first=70)]
    figures = on(plan_of(report(20, 100, "b"), report(60, 30), activities=rows), 90)
    assert figures.left_out == 0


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


def test_closing_asks_for_a_final_report():
    plan = plan_of(report(305, "83.33"), activities=[activity(first=2, last=366)])
    assert on(plan, 366, today=day(367)).display_status == "on_track"
    assert on(plan, 366, today=day(403)).display_status == "update_overdue"
    assert on(plan, 366, is_closed=True).display_status == "no_final_report"
    assert on(plan, 366, is_closed=True).status == "at_risk"
    assert on(plan, 365, is_closed=True, today=day(900)).display_status == "on_track"


def test_last_day_report_never_expires():
    assert on(plan_of(report(366, 90)), 366, today=day(900)).display_status == "at_risk"


def test_curve_has_only_months_with_reports():
    facts = YearFacts(START, END, START, (plan_of(report(45, 20)),), tuple(jalali.month_ends(1403)))
    (point,) = (point for point in series(facts, END) if point.verified is not None)
    assert point.verified_up_to == day(45)
    assert point.expected == Fraction(45, 2)


@pytest.mark.parametrize(
    ("entries", "number", "sentence", "api", "is_overdue"),
    [
        ([report(100, 40)], 100, "On track: 40.0% done, 50.0% expected", "on_track", False),
        ([report(100, "39.99")], 100, "At risk: 40.0% done, 50.0% expected", "at_risk", False),
        ([report(100, 30)], 100, "At risk: 30.0% done, 50.0% expected", "at_risk", False),
        ([report(100, "29.99")], 100, "Behind schedule: 30.0% done, 50.0% expected", "behind", False),
        ([report(200, 99)], 200, "At risk: 99.0% done, 100% expected", "at_risk", False),
        ([report(20, 0)], 20, "Not started: 0% done, 10.0% expected", "not_started", False),
        ([report(21, 0)], 21, "At risk: 0% done, 10.5% expected", "at_risk", False),
        ([report(20, 100)], 300, "Completed: 100% done", "done", False),
        ([], 98, "No report yet: No progress has been reported", "not_started", False),
        ([], 99, "Update overdue: No progress has been reported", "not_started", True),
        (
            [waiting(103, 60)],
            200,
            "60.0% reported by the secretariat, not verified; 51.5% expected",
            "not_started",
            False,
        ),
        ([waiting(102, 60)], 200, "60.0% reported by the secretariat, not verified", "not_started", True),
        ([waiting(102, 100)], 200, "100% reported by the secretariat, not verified", "not_started", False),
        ([report(60, 5), waiting(103, 60)], 200, "Awaiting verification: 5.0% done", "behind", True),
        ([report(60, 30), waiting(102, 60)], 200, "Update overdue: 30.0% done", "on_track", True),
    ],
)
def test_running_plan(english, entries, number, sentence, api, is_overdue):
    figures = on(plan_of(*entries), number)
    assert headline_of(figures).sentence == sentence
    assert figures.status == api
    assert figures.update_overdue == is_overdue


@pytest.mark.parametrize(
    ("entries", "shown", "api"),
    [
        ([report(187, 90)], "almost_complete", "on_track"),  # the first day of the deadline's month
        ([report(186, 90)], "no_final_report", "on_track"),
        ([report(200, "89.99")], "mostly_done", "at_risk"),
        ([report(200, 80)], "mostly_done", "at_risk"),
        ([report(366, "79.99")], "partly_done", "behind"),
        ([report(200, 0)], "not_done", "behind"),
        ([report(20, 100)], "done", "done"),
        ([waiting(20, 90)], "unverified", "behind"),
        ([], "no_final_report", "behind"),
    ],
)
def test_closed_plan(entries, shown, api):
    figures = on(plan_of(*entries), 366, is_closed=True)
    assert figures.display_status == shown
    assert figures.status == api
    assert not figures.update_overdue
    assert headline_of(figures).expected is None
    assert on(plan_of(*entries), 366).lacks_final_report == (shown in ("unverified", "no_final_report"))


@pytest.mark.parametrize(
    ("entries", "note"),
    [
        ([report(60, 30)], "Last verified 18 May 2024."),
        ([report(60, 15)], "Last verified 18 May 2024. Last known status: At risk."),
        ([report(60, 30), waiting(190, 80)], "Last verified 18 May 2024. 80.0% including unverified reports."),
        ([waiting(60, 30)], "Last report 18 May 2024."),
        ([report(180, 90), waiting(190, 95)], ""),
    ],
)
def test_row_notes(english, entries, note):
    assert headline_of(on(plan_of(*entries), 200)).row_note == note


@pytest.mark.parametrize(
    ("weight", "rows", "note"),
    [
        (20, [activity()], "Amended. The work done is 20% of the plan as first approved."),
        (95, [activity()], "Amended. The work done is 95% of the plan as first approved."),
        (96, [activity()], ""),
        (20, [activity("a", 90), activity("c", 10, first=150)], ""),
        (20, [activity("a", 20, title="Renamed"), activity("b", 80, first=150)], ""),
    ],
)
def test_amendment_is_named(english, weight, rows, note):
    first = [activity("a", weight), activity("b", 100 - weight, first=150)]
    plan = amended(plan_of(report(100, 100), activities=first), 110, *rows)
    assert headline_of(on(plan, 110)).note == note
    assert on(plan, 110).is_amended == (rows[0].title != "Renamed")
    assert headline_of(on(plan, 109)).note == ""


def test_new_plan_weight_is_an_amendment():
    plan = plan_of(report(50, 5))
    plan = replace(plan, baselines=(*plan.baselines, BaselineFacts(2, day(60), Decimal(10), (activity(),))))
    assert not on(plan, 59).is_amended
    assert on(plan, 60).is_amended


def test_paper_correction_is_the_first_version():
    plan = plan_of(report(50, 50), approved=60)
    correction = BaselineFacts(2, day(60), Decimal(100), (activity(last=100),), is_paper=True)
    plan = replace(plan, baselines=(*plan.baselines, correction))
    assert on(plan, 50).planned == 50
    assert on(plan, 70).expected == 50
    assert not on(plan, 70).is_amended


def year_headline(plans, number=180, **timing):
    """``plans``: pairs of a weight and its reports."""
    facts = tuple(
        PlanFacts(index, (BaselineFacts(1, START, Decimal(weight), (activity(),)),), tuple(entries))
        for index, (weight, entries) in enumerate(plans)
    )
    return headline_of(year_figures(YearFacts(START, END, START, facts, timing=Timing(end=END, **timing)), day(number)))


PUNCTUAL, BEHIND, OVERDUE, UNVERIFIED = [report(180, 90)], [report(180, 69)], [report(80, 40)], [waiting(180, 90)]


@pytest.mark.parametrize(
    ("plans", "status"),
    [
        ([(75, PUNCTUAL), (25, BEHIND)], "on_track"),
        ([(74, PUNCTUAL), (26, BEHIND)], "at_risk"),
        ([(100, BEHIND)], "behind"),
        ([(75, PUNCTUAL), (25, OVERDUE)], "on_track"),
        ([(74, PUNCTUAL), (14, OVERDUE), (12, UNVERIFIED)], "update_overdue"),
        ([(74, PUNCTUAL), (12, OVERDUE), (14, UNVERIFIED)], "awaiting"),
        ([(74, PUNCTUAL), (12, OVERDUE), (14, OVERDUE + UNVERIFIED)], "awaiting"),
    ],
)
def test_year_status(plans, status):
    assert year_headline(plans).status == status


def test_year_may_be_on_track_when_all_is_due():
    assert year_headline([(100, [report(200, 95)])], 200).status == "on_track"


def test_year_counts_plans_without_reports(english):
    headline = year_headline([(20, [waiting(30, 50)]), (40, []), (40, [])], 40)
    assert headline.sentence == "10.0% reported by the secretariat, not verified; 3.0% expected"
    assert headline.note == "Covers 1 of 3 plans."


def test_unverified_year_becomes_overdue():
    assert not year_headline([(100, UNVERIFIED)], 277).is_stale
    assert year_headline([(100, UNVERIFIED)], 278).is_stale


def test_closed_year_leads_with_its_figure(english):
    headline = year_headline([(50, [report(200, 70)]), (50, PUNCTUAL)], 366, is_closed=True)
    assert headline.sentence == "80.0% of the work done"
    assert headline.note == "1 plan has no verified final report."


def test_partly_verified_year(english):
    headline = year_headline([(50, [report(180, 50)]), (25, UNVERIFIED), (25, UNVERIFIED)])
    assert headline.sentence == "Awaiting verification: 25.0% done"
    assert headline.note == "70.0% including unverified reports. Covers 1 of 3 plans."


def test_closed_year_has_no_coverage():
    assert year_headline([(50, PUNCTUAL), (50, UNVERIFIED)], 366, is_closed=True).covers is None


def test_closed_plan_leaves_nothing_out():
    plan = plan_of(report(20, 10, "b"), report(197, 90), activities=[activity("a", 50), activity("b", 50)])
    assert on(plan, 366, is_closed=True).left_out == 0
