"""Generate progress entries between the sample's own, without changing any plan's figures."""

import datetime as dt
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from accounts.models import User
from actionplans.models import Activity, ProgressEntry, Verification
from core.data_files.files import noon
from ops.loading.growing.pouring import Book, next_key, pour, write_lines

ENTRY = ["id", "activity_id", "as_of", "percent", "narrative", "obstacle", "corrective_action", "recorded_by_id",
         "recorded_at"]  # fmt: skip
VERDICT = ["entry_id", "verdict", "percent", "reason", "by_id", "at"]
RETURNED = 25  # one in N is returned
WAITING = 1000  # one in N is unverified
SEEN_AFTER = dt.timedelta(days=20)
Verdict = Verification.Verdict


@dataclass(frozen=True)
class Known:
    """A report of the sample that was verified, with the supervisor's figure."""

    as_of: dt.date
    figure: Decimal
    narrative: str
    obstacle: str
    corrective_action: str


@dataclass(frozen=True)
class Made:
    """A generated entry. ``ordinal`` is its number within the day, used in its audit key."""

    pk: int
    activity: Activity
    as_of: dt.date
    percent: Decimal
    like: Known
    ordinal: int

    @property
    def key(self) -> str:
        return f"{self.activity.key}@{self.as_of.isoformat()}#{self.ordinal}"

    @property
    def verdict(self) -> str:
        if self.pk % WAITING == 0:
            return ""
        return Verdict.RETURNED if self.pk % RETURNED == 0 else Verdict.VERIFIED


def grow_entries(amount: int) -> None:
    """Add ``amount`` entries with verdicts and audit entries; none if the sample has no reports."""
    known = known_reports()
    if amount <= 0 or not known:
        return
    by, judge, why = people()
    activities = Activity.objects.select_related("plan__year").in_bulk(list(known))
    first = next_key(ProgressEntry)

    def made() -> Iterator[Made]:
        return reports(amount, first, known, activities)

    pour(ProgressEntry, ENTRY, (entry_row(one, by) for one in made()))
    pour(Verification, VERDICT, (verdict_row(one, judge, why) for one in made() if one.verdict))
    write_lines(lines(made(), Book(ProgressEntry, by), Book(ProgressEntry, judge)))


def known_reports() -> dict[int, list[Known]]:
    """What was verified of each activity of the sample, at least twice, in the order of the days."""
    rows = ProgressEntry.objects.verified().filter(activity__plan__is_sample=True).order_by("as_of", "pk")
    found: dict[int, dict[dt.date, Known]] = {}
    for row in rows:
        one = Known(row.as_of, row.verified_percent, row.narrative, row.obstacle, row.corrective_action)
        found.setdefault(row.activity_id, {})[row.as_of] = one
    return {activity: list(days.values()) for activity, days in found.items() if len(days) > 1}


def people() -> tuple[Any, Any, str]:
    """The sample's reporter and verifier, and a reason for returning a report."""
    rows = Verification.objects.filter(entry__activity__plan__is_sample=True).select_related("by", "entry__recorded_by")
    one = rows.order_by("-verdict", "pk")[0]  # one that was verified, if there is any
    returned = rows.filter(verdict=Verdict.RETURNED).order_by("pk").first()
    return one.entry.recorded_by, one.by, returned.reason if returned else one.entry.narrative or "—"


def reports(amount: int, first: int, known: dict[int, list[Known]], activities: dict[int, Activity]) -> Iterator[Made]:
    """Spread over the activities, and over the days between the first and the last report of each."""
    pk = first
    for place, (activity, there) in enumerate(known.items()):
        share = amount * (place + 1) // len(known) - amount * place // len(known)
        days = (there[-1].as_of - there[0].as_of).days
        ordinals: Counter[dt.date] = Counter(one.as_of for one in there)
        for number in range(share):
            as_of = there[0].as_of + dt.timedelta(days=days * number // share)
            ordinals[as_of] += 1
            after = there[bisect_left(there, as_of, key=lambda one: one.as_of)]
            yield Made(pk, activities[activity], as_of, between(there, as_of), after, ordinals[as_of])
            pk += 1


def between(there: list[Known], day: dt.date) -> Decimal:
    """Interpolate the percentage between the two reports around the date."""
    place = bisect_left(there, day, key=lambda one: one.as_of)
    after = there[place]
    if after.as_of == day:
        return after.figure
    before = there[place - 1]
    part = Decimal((day - before.as_of).days) / (after.as_of - before.as_of).days
    return (before.figure + (after.figure - before.figure) * part).quantize(Decimal("0.01"))


def entry_row(one: Made, by: User) -> tuple:
    like = one.like
    texts = like.narrative, like.obstacle, like.corrective_action
    return one.pk, one.activity.pk, one.as_of, one.percent, *texts, by.pk, noon(one.as_of)


def verdict_row(one: Made, judge: Any, why: str) -> tuple:
    percent, reason = (None, why) if one.verdict == Verdict.RETURNED else (one.percent, "")
    return one.pk, one.verdict, percent, reason, judge.pk, noon(one.as_of + SEEN_AFTER)


def lines(made: Iterator[Made], reported: Book, judged: Book) -> Iterator[tuple]:
    for one in made:
        yield reported.line(one.key, "", "recorded", noon(one.as_of))
        if one.verdict:
            yield judged.line(one.key, "recorded", one.verdict, noon(one.as_of + SEEN_AFTER))
