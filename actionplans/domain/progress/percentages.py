"""The planned, reported and verified percentage on a day, as exact weighted sums."""

import datetime as dt
from bisect import bisect_right
from collections.abc import Callable, Hashable, Iterable
from fractions import Fraction
from typing import Any

from actionplans.domain.progress.facts import ActivityFacts, BaselineFacts, EntryFacts, PlanFacts

FULL = 100
Timelines = dict[Hashable, tuple[list[dt.date], list[EntryFacts]]]


def newest(lines: Timelines, activity: Hashable, day: dt.date) -> EntryFacts | None:
    """The activity's entry with the greatest (as_of, id) up to the day, or None."""
    line = lines.get(activity)
    if line is None:
        return None
    days, entries = line
    position = bisect_right(days, day)
    return entries[position - 1] if position else None


def planned_share(activity: ActivityFacts, day: dt.date) -> Fraction | int:
    """The share that is planned by the end of the day, 0 to 1: whole days, both ends included; a milestone jumps."""
    if day >= activity.finish:
        return 1
    if activity.is_milestone or day < activity.start:
        return 0
    return Fraction((day - activity.start).days + 1, (activity.finish - activity.start).days + 1)


def last_day_that_counts(plan: PlanFacts, day: dt.date) -> dt.date:
    """The reported and verified values of a stopped plan stay at the last entry up to the day it stopped."""
    return day if plan.stopped_on is None else min(day, plan.stopped_on)


def planned_percent(baseline: BaselineFacts, day: dt.date) -> Fraction:
    return Fraction(sum(row.hundredths * planned_share(row, day) for row in baseline.activities), FULL)


def reported_percent(plan: PlanFacts, baseline: BaselineFacts, day: dt.date) -> Fraction:
    return weighted_percent(baseline, plan.reported, last_day_that_counts(plan, day), lambda entry: entry.percent)


def verified_percent(plan: PlanFacts, baseline: BaselineFacts, day: dt.date) -> Fraction:
    """From the verification's own percent, which may differ from the reported one."""
    return weighted_percent(
        baseline, plan.verified, last_day_that_counts(plan, day), lambda entry: entry.verified_percent
    )


def weighted_percent(
    baseline: BaselineFacts, lines: Timelines, day: dt.date, percent_of: Callable[[EntryFacts], Any]
) -> Fraction:
    """Σ activity weight × percent; an activity without an entry counts as 0."""
    total = 0
    for row in baseline.activities:
        entry = newest(lines, row.activity, day)
        if entry is not None:
            total += row.hundredths * int(percent_of(entry) * 100)
    return Fraction(total, FULL**3)


def roll_up(weighted: Iterable[tuple[Any, Fraction]]) -> Fraction:
    """Σ plan weight × percent over pairs of (plan weight, percent)."""
    return sum((Fraction(int(weight * 100)) * percent for weight, percent in weighted), Fraction(0)) / FULL**2
