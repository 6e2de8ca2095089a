"""The latest figure beside the verified one, for plans, activities and years."""

import datetime as dt
import random
from dataclasses import replace
from decimal import Decimal

import pytest
from django.utils import translation

from actionplans.domain.progress.arithmetic import year_figures
from actionplans.domain.progress.facts import BaselineFacts, PlanFacts, YearFacts
from actionplans.domain.progress.headline import activity_headline, headline_of
from actionplans.domain.progress.status_rules import fell_short, shortfall
from actionplans.domain.progress.timing import Timing
from tests.support.plan_facts import END, START, activity, day, on, plan_of, random_plan, report, waiting

pytestmark = pytest.mark.usefixtures("english")
JULY_21 = 124
RATED = {"on_track", "at_risk", "behind"}


def closed(verified, latest):
    """A plan with a verified final report on 5 October, and a later one that waits."""
    return on(plan_of(report(200, verified), waiting(210, latest)), 366, is_closed=True)


def year_of(*plans, number=366, is_closed=True):
    """``plans``: pairs of a weight and its reports."""
    facts = tuple(
        PlanFacts(index, (BaselineFacts(1, START, Decimal(weight), (activity(),)),), tuple(entries))
        for index, (weight, entries) in enumerate(plans)
    )
    timing = Timing(end=END, is_closed=is_closed)
    return year_figures(YearFacts(START, END, START, facts, timing=timing), day(number))


def one_of_three_verified():
    return year_of(("21.7", [report(200, 100)]), ("38.3", [waiting(200, 100)]), (40, [waiting(200, "70.75")]))


def test_closed_year_gives_both_figures():
    headline = headline_of(one_of_three_verified())

    assert headline.sentence == "21.7% of the work verified; 88.3% including unverified reports"
    assert headline.summary == headline.sentence
    assert headline.note == "2 plans have no verified final report."


def test_closed_year_in_persian():
    with translation.override("fa"):
        sentence = headline_of(one_of_three_verified()).sentence.replace("\u200f", "")

    assert sentence == "۲۱٫۷٪ از کار سال تأیید شده است؛ با احتساب گزارش‌های تأییدنشده: ۸۸٫۳٪"


@pytest.mark.parametrize(
    ("verified", "latest", "sentence"),
    [
        (72, "76.99", "72.0% of the work done"),
        (72, 77, "72.0% of the work verified; 77.0% including unverified reports"),
        (72, 67, "72.0% of the work verified; 67.0% including unverified reports"),
        (89, 91, "89.0% of the work done"),
        (100, 97, "100% of the work done"),
    ],
)
def test_closed_year_has_a_margin(verified, latest, sentence):
    assert headline_of(year_of((100, [report(200, verified), waiting(210, latest)]))).sentence == sentence


def test_margin_leaves_no_year_verdict():
    year = year_of((100, [report(200, 100), waiting(210, 97)]))

    assert year.display_status == "awaiting"
    assert not year.update_overdue


def test_latest_keeps_the_supervisors_cut():
    cut = replace(report(200, 100), verified_percent=Decimal(60))
    year = year_of((50, [cut]), (50, [waiting(200, 100)]))

    assert year.reported == 100
    assert headline_of(year).sentence == "30.0% of the work verified; 80.0% including unverified reports"


def test_returned_report_is_not_the_latest():
    figures = on(plan_of(report(200, 100), replace(waiting(210, 70), verdict="returned")), 366, is_closed=True)

    assert headline_of(figures).summary == "Completed: 100% done"


def test_current_figure_stands_alone():
    headline = headline_of(on(plan_of(report(100, 50), waiting(130, 65)), 140))

    assert headline.summary == "On track: 50.0% done, 50.0% expected"
    assert headline.row_note == ""


def test_overdue_plan_gives_both_figures():
    figures = on(plan_of(report(JULY_21, 20), waiting(150, 52)), 300)

    assert headline_of(figures).summary == (
        "Update overdue: 20.0% done. Last verified 21 July 2024. 52.0% including unverified reports"
    )
    assert shortfall(figures) == 48


@pytest.mark.parametrize(
    ("verified", "latest", "sentence", "second", "api"),
    [
        (72, "81.5", "Awaiting verification: 72.0% done", "81.5% including unverified reports", "behind"),
        ("96.6", "97.6", "Almost complete: 96.6% done", "", "on_track"),
        ("96.6", 100, "Awaiting verification: 96.6% done", "100% including unverified reports", "on_track"),
        (100, 70, "Awaiting verification: 100% done", "70.0% including unverified reports", "done"),
        ("89.9", 90, "Awaiting verification: 89.9% done", "90.0% including unverified reports", "at_risk"),
        (0, 1, "Awaiting verification: 0% done", "1.0% including unverified reports", "behind"),
        (40, "44.99", "Partly done: 40.0% done", "", "behind"),
        (40, 45, "Partly done: 40.0% done", "45.0% including unverified reports", "behind"),
        (100, 100, "Completed: 100% done", "", "done"),
    ],
)
def test_closing_verdict_needs_both(verified, latest, sentence, second, api):
    figures = closed(verified, latest)

    for headline in (headline_of(figures), activity_headline(figures.activities[0])):
        assert headline.sentence == sentence
        assert headline.latest_text == second
    assert figures.status == api


def test_second_figure_brings_the_date():
    assert headline_of(closed(40, 45)).row_note == "Last verified 5 October 2024. 45.0% including unverified reports."


def test_equal_figures_are_given_once():
    headline = headline_of(on(plan_of(report(20, 10), waiting(190, 10)), 200))

    assert headline.summary == "Awaiting verification: 10.0% done"


def test_open_plan_loses_completed():
    figures = on(plan_of(report(100, 100), waiting(110, 70)), 120)

    assert headline_of(figures).summary == (
        "Awaiting verification: 100% done. Last verified 27 June 2024. 70.0% including unverified reports"
    )
    assert figures.status == "done"
    assert not figures.update_overdue


@pytest.mark.parametrize("number", [120, 300])
def test_lost_verdict_is_not_overdue(number):
    year = year_of(
        (50, [report(100, 100), waiting(110, 70)]), (50, [report(number, 60)]), number=number, is_closed=False
    )

    assert year.display_status == "awaiting"
    assert not year.update_overdue


def test_stopped_plan_has_no_margin():
    figures = on(replace(plan_of(report(20, 10), waiting(25, 12)), stopped_on=day(30)), 180)

    assert headline_of(figures).latest_text == "12.0% including unverified reports"
    assert shortfall(figures) == 78


@pytest.mark.parametrize(("verified", "latest", "points"), [(72, 100, 28), (100, 70, 0)])
def test_final_report_decides_the_delay(verified, latest, points):
    figures = closed(verified, latest)

    assert shortfall(figures) == points
    assert fell_short(figures) == bool(points)


def seeded_year(seed):
    """Three plans that report monthly. The supervisor verifies every second month's reports."""
    rng = random.Random(seed)  # noqa: S311  (test data)
    plans = []
    for number, weight in enumerate((50, 30, 20)):
        plan = random_plan(3 * seed + number, 1, pace=rng.choice(["0.6", "0.8", "1"]))
        baseline = replace(plan.baselines[0], weight=Decimal(weight))
        plans.append(replace(plan, number=number, baselines=(baseline,)))
    return plans


def known_on(plan, today):
    """The supervisor visits every 61 days, and verifies what is at least ten days old."""
    visited_on = today - dt.timedelta(days=(today - START).days % 61)
    entries = [
        entry if (visited_on - entry.as_of).days >= 10 else replace(entry, verdict=None, verified_percent=None)
        for entry in plan.entries
        if entry.as_of <= today
    ]
    return replace(plan, entries=tuple(entries))


def test_rated_headlines_stay_quiet():
    rated_with_waiting_reports = set()
    for seed in range(12):
        plans = seeded_year(seed)
        for today in map(day, range(3, 367, 11)):
            known = tuple(known_on(plan, today) for plan in plans)
            year = year_figures(YearFacts(START, END, day(200), known, timing=Timing(end=END, today=today)), today)
            for figures in (year, *year.plans):
                headline = headline_of(figures)
                if headline.status in RATED and figures.latest != figures.verified:
                    assert "unverified" not in headline.summary + headline.row_note, (seed, today)
                    rated_with_waiting_reports.add((headline.is_year, headline.status))
    assert rated_with_waiting_reports == {(is_year, status) for is_year in (True, False) for status in RATED}
