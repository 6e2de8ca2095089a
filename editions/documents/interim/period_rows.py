"""What a period's report lists beside the figures: late activities, work done and indicators."""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from operator import itemgetter

from actionplans.domain.budget.money import grouped
from actionplans.domain.indicators.indicator_results import Result
from editions.documents.interim.brief import overdue_activities
from editions.documents.interim.period import Period
from editions.documents.interim.reading import Document
from editions.domain.headlines import indicator_result
from editions.domain.told import activity_shortfall, date_of, late_plans, reading_day, told_by_activity


@dataclass(frozen=True)
class Delay:
    """A late activity, with the obstacle and the corrective action that hold for it."""

    plan: Document
    activity: Document
    report: Document | None
    is_overdue: bool


@dataclass(frozen=True)
class WorkDone:
    """An activity's texts, each with its newest report, oldest first. One that no baseline holds has no title.

    ``texts`` say what was done, and ``decreases`` why the figure fell.
    """

    key: str
    title: Document | None
    texts: list[tuple[str, Document]]
    decreases: list[tuple[str, Document]]


@dataclass(frozen=True)
class Measured:
    """An indicator at the period's end, and before it if it then had a reading in the same unit."""

    plan: Document
    indicator: Document
    before: Result | None
    after: Result
    has_reading: bool  # in the period


def delays(period: Period) -> list[Delay]:
    """The overdue activities, and those short of expected in a late plan; the largest shortfall first, by plan."""
    overdue = {row["key"] for row in overdue_activities(period.after)}
    places = {plan["key"]: place for place, (plan, _said) in enumerate(late_plans(period.after))}
    running = [plan for plan in period.plans if not plan["stopped_by"]]
    running.sort(key=lambda plan: places.get(plan["key"], len(places)))
    told = told_by_activity(period.after)
    return [
        Delay(plan, row, told.get(row["key"]), is_overdue=row["key"] in overdue)
        for plan in running
        for row in sorted(plan["activities"], key=activity_shortfall, reverse=True)
        if row["key"] in overdue or (plan["key"] in places and is_short(row))
    ]


def is_short(activity: Document) -> bool:
    """By its latest figure, because waiting work is not late. Undated work is due only at the year's end."""
    is_compared = activity["has_schedule"] or activity["missed_deadline"]
    return is_compared and Decimal(activity["latest"] or 0) < Decimal(activity["expected"])


def work_done(period: Period, plan: Document) -> list[WorkDone]:
    earlier = period.earlier_plans.get(plan["key"], {"activities": []})
    titles = {row["key"]: row["title"] for row in (*earlier["activities"], *plan["activities"])}
    telling = [row for row in period.reports[plan["key"]] if row["narrative"] or row["fall_reason"]]
    found = []
    for key, reports in grouped(telling, itemgetter("activity")):
        # A withheld report has its notice in place of both texts, and once is enough.
        falls = [row for row in reports if not (row["withheld"] and row["narrative"])]
        found.append(WorkDone(key, titles.get(key), list_texts(reports, "narrative"), list_texts(falls, "fall_reason")))
    return found


def list_texts(reports: list[Document], name: str) -> list[tuple[str, Document]]:
    """A text that was repeated is given once, and a later text for the same day corrects an earlier one."""
    of_day = {row["as_of"]: row for row in reports if row[name]}
    newest = {row[name]: row for row in of_day.values()}
    return sorted(newest.items(), key=lambda pair: pair[1]["as_of"])


def measured(period: Period) -> Iterator[Measured]:
    """The indicators in force that have a reading."""
    first = date_of(period.first)
    for plan in period.plans:
        for row in plan["indicators"]:
            if row["reported"] is None or row["is_retired"]:
                continue
            has_reading = reading_day(row["reported_reading"]) >= first
            yield Measured(plan, row, earlier_result(period, plan, row), indicator_result(row, plan), has_reading)


def earlier_result(period: Period, plan: Document, indicator: Document) -> Result | None:
    earlier = period.earlier_plans.get(plan["key"], {"indicators": []})
    for row in earlier["indicators"]:
        is_same = row["key"] == indicator["key"] and row["unit"]["fa"] == indicator["unit"]["fa"]
        if is_same and row["reported"] is not None:
            return indicator_result(row, earlier)
    return None
