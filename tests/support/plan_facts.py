"""Plans of 1403 as plain facts, for the status rules. Days are numbered from 1 to 366."""

import datetime as dt
import random
from dataclasses import replace
from decimal import Decimal
from itertools import pairwise

from actionplans.domain.progress.arithmetic import plan_figures
from actionplans.domain.progress.facts import ActivityFacts, BaselineFacts, EntryFacts, PlanFacts, YearFacts
from actionplans.domain.progress.timing import Timing
from persian import jalali

START, END = jalali.year_bounds(1403)


def day(number):
    return START + dt.timedelta(days=number - 1)


def activity(name="a", weight=100, first=1, last=200, **more):
    return ActivityFacts(name, Decimal(weight), day(first), day(last), **more)


def report(number, percent, name="a"):
    return EntryFacts(number, name, day(number), Decimal(percent), "verified", Decimal(percent))


def waiting(number, percent, name="a"):
    return EntryFacts(number, name, day(number), Decimal(percent))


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


def random_year(seed, *, verified_share=0.0):
    """Return a year of one to six plans and a day of it. Plans are slow, silent, undated, amended or stopped."""
    rng = random.Random(seed)  # noqa: S311  (test data)
    count = rng.randint(1, 6)
    plans = [uneven_plan(rng, number, Decimal(60 // count), verified_share) for number in range(count)]
    first = plans[0].baselines
    plans[0] = replace(plans[0], baselines=tuple(replace(one, weight=one.weight + 40) for one in first))
    today = day(rng.randint(1, 480))
    timing = Timing(end=END, today=today, is_closed=today > END and rng.random() < 0.5)
    return YearFacts(START, END, START, tuple(plans), timing=timing), min(today, END)


def uneven_plan(rng, number, weight, verified_share):
    spans = [(1, 366) if rng.random() < 0.2 else sorted(rng.sample(range(1, 367), 2)) for _name in "ab"]
    rows = [activity(name, 50, *span) for name, span in zip("ab", spans, strict=True)]
    baselines = [BaselineFacts(1, START, weight, tuple(rows))]
    if rng.random() < 0.2:
        baselines.append(BaselineFacts(2, day(rng.randint(30, 300)), weight, (replace(rows[0], weight=Decimal(100)),)))
    pace = Decimal(rng.choice(["0.4", "0.85", "1", "1.3"]))
    last_report = rng.choice([0, 120, 240, 366, 366])
    entries = []
    for row in rows:
        for date in map(day, rng.sample(range(1, last_report + 1), min(8, last_report))):
            percent = min(round(due(row, date) * pace, 2), Decimal(100))
            verdict = "verified" if rng.random() < verified_share else rng.choice([None] * 9 + ["returned"])
            verified = percent if verdict == "verified" else None
            entries.append(EntryFacts(len(entries), row.activity, date, percent, verdict, verified))
    stopped_on = day(rng.randint(60, 360)) if rng.random() < 0.1 else None
    return PlanFacts(number, tuple(baselines), tuple(entries), stopped_on)
