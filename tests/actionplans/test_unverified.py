"""A plan or year with reports and no verification is measured as if they were verified, and earns no verdict."""

import re
from collections import Counter
from dataclasses import replace
from decimal import Decimal

import pytest

from actionplans.domain.progress.arithmetic import year_figures
from actionplans.domain.progress.facts import Status, Unrated, YearFacts
from actionplans.domain.progress.headline import activity_headline, headline_of
from actionplans.domain.progress.headline_lists import count_plans, newest_unverified
from actionplans.domain.progress.status_rules import fell_short
from actionplans.domain.progress.timing import Timing
from tests.support.plan_facts import END, START, activity, amended, day, on, plan_of, random_year, report, waiting

pytestmark = pytest.mark.usefixtures("english")
SEEDS = range(300)
TWO = [activity("a", 50, 1, 100), activity("b", 50, 101, 200)]
VERDICTS = re.compile("on track|at risk|behind schedule|complete|done|in progress", re.IGNORECASE)


def all_verified(facts):
    def verified(entry):
        return entry if entry.verdict else replace(entry, verdict="verified", verified_percent=entry.percent)

    plans = [replace(plan, entries=tuple(map(verified, plan.entries))) for plan in facts.plans]
    return replace(facts, plans=tuple(plans))


def headlines(year):
    return [headline_of(year), *map(headline_of, year.plans), *map(activity_headline, year.activities)]


def year_of(*plans, number, **timing):
    weight = Decimal(100) / len(plans)
    weighted = [
        replace(plan, number=place, baselines=(replace(plan.baselines[0], weight=weight),))
        for place, plan in enumerate(plans)
    ]
    return year_figures(YearFacts(START, END, START, tuple(weighted), timing=Timing(end=END, **timing)), day(number))


def labels(headline):
    return [str(look.label) for look in headline.marks]


def test_verifying_as_reported_changes_no_figure():
    seen = Counter()
    for seed in SEEDS:
        facts, today = random_year(seed)
        before = year_figures(facts, today)
        after = year_figures(all_verified(facts), today)
        for reported, verified in zip(headlines(before), headlines(after), strict=True):
            assert reported.reported == verified.done, seed
            assert reported.expected == (None if reported.is_stale else verified.expected), seed
            assert reported.covers == verified.covers, seed
            assert reported.day == verified.day, seed
            seen[verified.status] += 1
        assert [row.missed_deadline for row in before.activities] == [row.missed_deadline for row in after.activities]
    assert seen.keys() >= {*Status, Unrated.UPDATE_OVERDUE, Unrated.IN_PROGRESS, Unrated.NO_FINAL_REPORT}


def test_unverified_work_is_never_praised():
    years = [year_figures(*random_year(seed, verified_share=seed % 2 / 20)) for seed in SEEDS]
    unverified = [headline for year in years for headline in headlines(year) if headline.is_unverified]

    assert len(unverified) > 1000
    for headline in unverified:
        assert not VERDICTS.search(" ".join([headline.sentence, headline.note, *labels(headline)]))
        assert "not verified" in headline.sentence


def test_verified_headline_ignores_the_measure():
    years = [year_figures(*random_year(seed, verified_share=0.1)) for seed in SEEDS]
    verified = [figures for year in years for figures in (year, *year.plans) if figures.has_verification]

    assert len(verified) > 500
    for figures in verified:
        headline = headline_of(figures)
        assert headline.done == figures.verified
        assert headline.expected in (None, figures.expected)
        assert headline.reported is None
        assert not headline.is_late


def test_every_late_plan_is_a_listed_delay():
    plans = [plan for seed in SEEDS for plan in year_figures(*random_year(seed)).plans]
    compared = [plan for plan in plans if headline_of(plan).expected is not None]

    assert {headline_of(plan).is_late for plan in compared} == {True, False}
    assert [headline_of(plan).is_late for plan in compared] == [fell_short(plan) for plan in compared]


def test_late_plan_gives_its_points():
    headline = headline_of(on(plan_of(waiting(100, 25)), 120))

    assert headline.sentence == "25.0% reported by the secretariat, not verified; 50.0% expected"
    assert labels(headline) == ["Not verified", "25.0 points behind"]


def test_ten_points_short_is_not_late():
    assert labels(headline_of(on(plan_of(waiting(100, 40)), 120))) == ["Not verified"]


def test_returned_report_is_not_measured():
    plan = plan_of(waiting(50, 25), replace(waiting(100, 30), verdict="returned"))

    assert headline_of(on(plan, 120)).expected == 25


@pytest.mark.parametrize(
    ("plan", "number", "timing"),
    [
        (plan_of(waiting(100, 100)), 120, {}),
        (replace(plan_of(waiting(100, 20)), stopped_on=day(110)), 120, {}),
        (plan_of(waiting(360, 20)), 366, {"is_closed": True}),
        (plan_of(waiting(50, 20)), 180, {}),
        (plan_of(waiting(50, 100), activities=[activity("a", 50, 1, 50), activity("b", 50, 300, 350)]), 310, {}),
        (plan_of(waiting(100, 20), activities=[activity(last=366)]), 120, {}),
    ],
    ids=["complete", "stopped", "final", "overdue", "silent", "undated"],
)
def test_no_expected_figure(plan, number, timing):
    headline = headline_of(on(plan, number, **timing))

    assert headline.is_unverified
    assert headline.expected is None
    assert not headline.is_late


def test_undated_work_is_late_at_year_end():
    plan = plan_of(waiting(366, 20), activities=[activity(last=366)])

    assert headline_of(on(plan, 366)).note == "80.0 points behind."


def test_silent_plan_is_marked_overdue():
    assert labels(headline_of(on(plan_of(waiting(50, 20)), 180))) == ["Not verified", "Update overdue"]


def test_stopped_plan_is_marked_unverified():
    plan = replace(plan_of(waiting(100, 20)), stopped_on=day(110))

    assert labels(headline_of(on(plan, 120))) == ["Stopped", "Not verified"]


def test_plan_says_what_it_covers():
    plan = plan_of(waiting(50, 50), waiting(150, 50, "b"), activities=TWO)

    assert "Covers 1 of 2 activities." in headline_of(on(plan, 150)).note


def test_dropped_activity_does_not_hide():
    plan = amended(plan_of(waiting(100, 100), activities=TWO), 110, activity("a", 100, 1, 100))

    assert headline_of(on(plan, 120)).first_approved_text == "The work reported is 50% of the plan as first approved."


def test_one_fresh_report_leaves_year_overdue():
    stale = plan_of(waiting(50, 25))
    headline = headline_of(year_of(plan_of(waiting(170, 85)), stale, stale, stale, number=180))

    assert headline.expected is None
    assert headline.note == "Update overdue."


def test_closed_year_counts_missing_final_reports():
    year = year_of(plan_of(waiting(200, 90)), plan_of(waiting(50, 25)), number=366, is_closed=True)

    assert headline_of(year).note == "1 plan has no final report."


def test_row_gives_only_an_older_date():
    year = year_of(plan_of(waiting(100, 50)), plan_of(waiting(90, 45)), number=120)
    rows = [headline_of(plan).under(headline_of(year)) for plan in year.plans]

    assert [row.row_note for row in rows] == ["", "Last report 17 June 2024."]
    assert [row.marks for row in rows] == [[], []]


def test_verified_year_marks_its_unverified_plan():
    year = year_of(plan_of(report(100, 50)), plan_of(waiting(100, 25)), number=120)
    row = headline_of(year.plans[1]).under(headline_of(year))

    assert labels(row) == ["Not verified", "25.0 points behind"]
    assert row.row_note == "Last report 27 June 2024."


def test_plans_are_counted_by_their_reports():
    entries = [waiting(150, 100), waiting(150, 30), waiting(150, 75), waiting(20, 10)]
    rows = [headline_of(on(plan_of(entry), 160)) for entry in entries]

    counts = count_plans(row.under(newest_unverified(rows)) for row in rows)

    assert [count.text for count in counts] == ["1 reported as finished", "1 late", "1 with update overdue"]
