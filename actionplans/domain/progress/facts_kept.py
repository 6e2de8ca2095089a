"""In-process cache of the facts behind yearly figures, validated by the source tables' newest ids.

Entries, verifications, baselines, revocations and corrections are append-only, so unchanged ids mean unchanged figures.
A new entry is loaded alone; a verdict reloads its activity. Per activity, only the entries in effect at each month's
end, at the plan's stop and now are cached: about a dozen. Other dates are read from the database.

Reads inside a transaction may be rolled back and are never cached. A new process starts empty.
"""

import datetime as dt
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from threading import Lock
from typing import Any, NamedTuple

from django.db import connection

from actionplans.domain.progress.arithmetic import known_later
from actionplans.domain.progress.facts import RETURNED, VERIFIED, EntryFacts, LaterKnown, YearFacts
from actionplans.domain.progress.facts_read import entries_by_activity, put_together, read_baselines, scope, year_timing
from actionplans.models import Activity, BaselineActivity, ProgressEntry, Verification
from council.models import Revocation
from filing.models import ValueCorrection
from persian import jalali

# Transactions may commit out of id order, so this many of the newest rows are rechecked after each change.
WINDOW = 1000
FEW = 200  # activities that are read by their ids; more are read with their whole plans
MOST_FACTS = 50  # years as the public and as staff see them, and single plans
# Columns that identify a row, because ids are reused after restoring a backup.
SEEN = {
    ProgressEntry: ("activity__plan", "activity", "recorded_at"),
    Verification: ("entry__activity__plan", "entry__activity", "at"),
}
MARKED = {
    ProgressEntry: "recorded_at",
    Verification: "at",
    BaselineActivity: "start",
    Revocation: "at",
    ValueCorrection: "at",
    Activity.history.model: "history_date",  # a translation of an approved title
}
Days = list[dt.date]


class Line(NamedTuple):
    """One activity: the entries that count on the cached dates, and what became known only after each of them."""

    entries: list[EntryFacts]
    later: dict[dt.date, LaterKnown]
    newest: int  # the highest id among all its entries


NO_LINE = Line([], {}, 0)


@dataclass
class KeptPlan:
    stopped_on: dt.date | None
    lines: dict[int, Line] = field(default_factory=dict)  # by activity
    changed: dict[int, int] = field(default_factory=dict)  # by activity the first entry that has to be read; 0 for all

    def note(self, activity: int, first: int) -> None:
        """Mark an activity as changed. A newer entry is appended; an older one forces a full reload."""
        first = first if first > self.lines.get(activity, NO_LINE).newest else 0
        self.changed[activity] = min(first, self.changed.get(activity, first))


class KeptFacts:
    """One for each process, whose threads share it."""

    def __init__(self) -> None:
        self.lock = Lock()
        self.mark: dict[Any, Any] = {}
        self.seen: dict[Any, dict[int, Any]] = {model: {} for model in SEEN}
        self.baselines: dict[int, Any] = {}  # by year
        self.plans: dict[int, KeptPlan] = {}
        self.facts: dict[Any, YearFacts] = {}

    def of(self, asked: list[tuple[Any, list[Any], dt.date]]) -> list[YearFacts] | None:
        """The facts for each (year, plans, day); None if they have to be read. One query while nothing changed."""
        if may_be_taken_back() or not all(is_kept(year, day) for year, _plans, day in asked):
            return None
        with self.lock:
            self.look()
            return [self.of_year(year, plans) for year, plans, _day in asked]

    def look(self) -> None:
        """Invalidate what changed since the last check."""
        mark = read_mark()
        if mark == self.mark:
            return
        before = self.mark or mark
        seen = {
            model: rows if mark[model] == self.mark.get(model) else rows_since(model, before[model][0] or 0, rows)
            for model, rows in self.seen.items()
        }
        if self.mark and all(goes_on(self.seen[model], seen[model], before[model][0] or 0) for model in SEEN):
            for model, rows in seen.items():
                for pk in rows.keys() - self.seen[model].keys():
                    plan, activity, _moment = rows[pk]
                    if plan in self.plans:
                        is_newest = model is ProgressEntry and pk > (before[model][0] or 0)  # else committed late
                        self.plans[plan].note(activity, pk if is_newest else 0)
        else:
            self.plans = {}
        self.mark = mark
        self.seen = seen
        self.baselines = {}
        self.facts = {}

    def of_year(self, year: Any, plans: list[Any]) -> YearFacts:
        """Reuse the previous object if it is equal, because computed figures are cached on it."""
        own = tuple((plan.pk, plan.number, plan.stopped_on) for plan in plans)
        key = (year.pk, year.start, year.end, year.approved_on, year_timing(year), own)
        if key not in self.facts:
            if year.pk not in self.baselines:
                self.baselines[year.pk] = read_baselines({"baseline__plan__year": year.pk})
            self.read_lines(year, plans)
            kept = {plan.pk: list(self.plans[plan.pk].lines.values()) for plan in plans}
            entries = {pk: [entry for line in lines for entry in line.entries] for pk, lines in kept.items()}
            later = {pk: summed(line.later for line in lines) for pk, lines in kept.items()}
            if len(self.facts) >= MOST_FACTS:
                self.facts.clear()
            self.facts[key] = put_together(year, plans, self.baselines[year.pk], entries, later)
        return self.facts[key]

    def read_lines(self, year: Any, plans: list[Any]) -> None:
        """The entries of plans that are new or stopped since, and of activities that changed. Two queries at most."""
        changed = {pk for plan in plans if plan.pk in self.plans for pk in self.plans[plan.pk].changed}
        missing = [plan for plan in plans if not self.has(plan) or (len(changed) > FEW and self.plans[plan.pk].changed)]
        ends = jalali.month_ends(year.year)
        if missing:
            found = {plan.pk: KeptPlan(plan.stopped_on) for plan in missing}
            for plan, activity, entries in entries_by_activity(scope("activity__plan", year, missing)):
                if plan in found:
                    found[plan].lines[activity] = line_of(entries, ends, found[plan].stopped_on)
            self.plans |= found
        self.read_changed([self.plans[plan.pk] for plan in plans], ends)

    def read_changed(self, plans: list[KeptPlan], ends: Days) -> None:
        changed = {activity: first for plan in plans for activity, first in plan.changed.items()}
        if not changed:
            return
        first = min(changed.values())
        for plan, activity, entries in entries_by_activity({"activity__in": list(changed), "pk__gte": first}):
            kept = self.plans[plan]
            known = kept.lines.get(activity, NO_LINE) if first else NO_LINE
            kept.lines[activity] = line_of(entries, ends, kept.stopped_on, known)
        for kept in plans:
            kept.changed.clear()

    def has(self, plan: Any) -> bool:
        return plan.pk in self.plans and self.plans[plan.pk].stopped_on == plan.stopped_on


def may_be_taken_back() -> bool:
    return connection.in_atomic_block


def is_kept(year: Any, day: dt.date) -> bool:
    """Whether the date is cached: a month's end, or today and later, since no report is dated in the future."""
    return day >= jalali.today() or day in jalali.month_ends(year.year)


def read_mark() -> dict[type, Any]:
    """Per table: the newest id, the row count of its window and the newest row's identity. One query."""
    parts = []
    for model, column in MARKED.items():
        table = model._meta.db_table
        key = model._meta.pk.column
        newest = f"(SELECT MAX({key}) FROM {table})"  # noqa: S608  (our own names)
        parts += [newest, f"(SELECT COUNT(*) FROM {table} WHERE {key} > {newest} - {WINDOW})"]  # noqa: S608  (our own names)
        parts.append(f"(SELECT {column} FROM {table} WHERE {key} = {newest})")  # noqa: S608  (our own names)
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {', '.join(parts)}")
        found = cursor.fetchone()
    return {model: found[place * 3 : place * 3 + 3] for place, model in enumerate(MARKED)}


def rows_since(model: Any, newest: int, seen: dict[int, Any]) -> dict[int, tuple[Any, ...]]:
    """What was written since that id was the newest, and the window before it.

    While the window holds as many rows as were seen in it, only its newest is read again. Two queries.
    """
    rows = model.objects.filter(pk__gt=newest - WINDOW).order_by()
    known = {pk: row for pk, row in seen.items() if newest - WINDOW < pk < newest}
    if rows.filter(pk__lt=newest).count() == len(known):
        rows = model.objects.filter(pk__gte=newest).order_by()
    else:
        known = {}
    return known | {pk: tuple(row) for pk, *row in rows.values_list("pk", *SEEN[model])}


def goes_on(before: dict[int, Any], now: dict[int, Any], newest: int) -> bool:
    """Whether all previously seen rows still exist unchanged."""
    return all(now.get(pk) == row for pk, row in before.items() if pk > newest - WINDOW)


def line_of(entries: list[EntryFacts], ends: Days, stopped_on: dt.date | None, known: Line = NO_LINE) -> Line:
    """``ends``: the last days of the months; ``known``: the line of the entries before these."""
    newest = max(known.newest, *(entry.id for entry in entries))
    new = [entry for entry in entries if entry.id > known.newest and entry.verdict != RETURNED]
    entries = sorted([*known.entries, *new], key=lambda entry: (entry.as_of, entry.id))
    kept = {}
    for rows in (entries, [entry for entry in entries if entry.verdict == VERIFIED]):
        days = [entry.as_of for entry in rows]
        for day in (*ends, stopped_on or dt.date.max, dt.date.max):
            place = bisect_right(days, day)
            if place:
                kept[rows[place - 1].id] = rows[place - 1]
    return Line(list(kept.values()), summed([known.later, later_by_day(new, ends)]), newest)


def later_by_day(entries: list[EntryFacts], ends: Days) -> dict[dt.date, LaterKnown]:
    found = []
    for entry in entries:
        for day in ends[bisect_left(ends, entry.as_of) :]:
            later = known_later(entry, day)
            if not later.either:
                break  # nor was it unknown at any later day
            found.append({day: later})
    return summed(found)


def summed(parts: Iterable[dict[dt.date, LaterKnown]]) -> dict[dt.date, LaterKnown]:
    total: dict[dt.date, LaterKnown] = defaultdict(LaterKnown)
    for part in parts:
        for day, later in part.items():
            total[day] += later
    return dict(total)


KEPT = KeptFacts()
