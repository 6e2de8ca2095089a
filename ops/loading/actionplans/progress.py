"""The progress of a sample year as it came in: entries and readings, the supervisor's visits, evidence, locked months.

Everything is written in the order of its time, as it would have been, with rows that are checked like any other.
"""

import datetime as dt
from dataclasses import dataclass, field
from typing import Any
from zlib import crc32

from django.utils.translation import gettext as _

from actionplans.models import (
    ActionPlan,
    Activity,
    Evidence,
    Indicator,
    IndicatorReading,
    MonthLock,
    ProgressEntry,
    SupervisionVisit,
    Verification,
)
from actionplans.services.progress import RECORDED
from core.data_files.files import Place, made, moment, rows_of
from filing.services import record_change
from persian import jalali

LOCKED_AFTER = dt.timedelta(days=45)
Verdict = Verification.Verdict


@dataclass
class Report:
    """One entry or reading of a file: when it was recorded, and when the supervisor's word on it came (or None)."""

    place: Place
    row: dict
    subject: Any
    recorded_at: dt.datetime
    seen_at: dt.datetime | None
    visit: SupervisionVisit | None = None
    made: Any = field(default=None)


def load_progress(year, data, context):
    """Visits, entries, readings, verdicts and locks of one year. Raises DataFileError."""
    told = load_visits(data, year, context)
    days = {day for file in data for day in file.content.get("visits", [])} | set(told)
    visits = {day: told.get(day) for day in sorted(days)}
    reports = []
    for file in data:
        for place, row in file.rows("progress"):
            activity = subject(place.at("activity"), row["activity"], Activity, year)
            reports += read_reports(place, row, "entries", activity, visits)
        for place, row in file.rows("reading"):
            indicator = subject(place.at("indicator"), row["indicator"], Indicator, year)
            reports += read_reports(place, row, "values", indicator, visits)
    events = [(report.recorded_at, index, record, report) for index, report in enumerate(reports)]
    events += [(report.seen_at, index, judge, report) for index, report in enumerate(reports) if report.seen_at]
    for _time, _index, act, report in sorted(events, key=lambda event: event[:2]):
        act(report, context)
    for file in data:
        lock_months(file, year, context)


def load_visits(data, year, context):
    """Every ``[[visit]]`` of the files; gives them by day, each with its plans read. Raises DataFileError."""
    plans = {plan.number: plan for plan in ActionPlan.objects.approved().filter(year=year)}
    for place, row in rows_of(data, "visit"):
        load_visit(place, row, year, plans, context)
    return {visit.visited_on: visit for visit in SupervisionVisit.objects.filter(year=year).prefetch_related("plans")}


def load_visit(place, row, year, plans, context):
    by, at = context.account(place, "supervisor"), moment(row["on"], place.key)
    unknown = [number for number in row["plans"] if number not in plans]
    if unknown or not row["plans"]:
        raise place.at("plans").refuse(_("A visit must cover approved plans from a single year."))
    visit = made(
        SupervisionVisit,
        row,
        year=year,
        visited_on=row["on"],
        file=context.paper(place, row),
        is_file_public=row.get("public", False),
        by=by,
        at=at,
    )
    context.save(place, visit).plans.set([plans[number] for number in row["plans"]])
    record_change(visit, by=by, old="", new=RECORDED, at=at)


def subject(place, name, model, year):
    """The activity or indicator «plan/number» of the year."""
    plan, _slash, number = name.partition("/")
    found = None
    if plan.isdecimal() and number.isdecimal():
        rows = model.objects.select_related("plan__year")
        found = rows.filter(plan__year=year, plan__number=plan, number=number).first()
    if found is None:
        raise place.refuse(_("“%(name)s” (plan/number) was not found in this year.") % {"name": name})
    return found


def read_reports(place, row, name, subject, visits):
    """The rows with their times. A row for the same day as a returned one corrects it, a few days later.

    ``visits``: by day, None for a day of which the files say nothing more.
    """
    reports, before = [], None
    for at, item in place.each(row, name):
        since = item["on"]
        if before and before.seen_at and "returned" in before.row and before.row["on"] == item["on"]:
            since = before.seen_at.date()
        recorded_at = moment(since + dt.timedelta(days=2 + crc32(at.key.encode()) % 4), at.key)
        day = None if item.get("waiting") else next((day for day in visits if day > recorded_at.date()), None)
        before = Report(at, item, subject, recorded_at, seen_at=moment(day, at.key) if day else None)
        before.visit = visit_to(subject.plan, visits[day]) if day else None
        reports.append(before)
    return reports


def visit_to(plan, visit):
    """The visit, if it saw the plan; else the supervisor judged the report at the desk."""
    return visit if visit and plan in visit.plans.all() else None


def record(report, context):
    """Write the entry or reading with its evidence and its line in the book."""
    by, row = context.account(report.place, "facilitator"), report.row
    common = {"as_of": row["on"], "recorded_by": by, "recorded_at": report.recorded_at}
    if isinstance(report.subject, Activity):
        told = {"narrative": "text", "fall_reason": "fall"}
        told |= {"corrective_action": "action", "corrective_action_en": "action_en"}
        words = {name: row.get(key, "") for name, key in told.items()}
        new = made(ProgressEntry, row, activity=report.subject, **words, **common)
    else:
        new = made(IndicatorReading, row, indicator=report.subject, **common)
    report.made = context.save(report.place, new)
    record_change(new, by=by, old="", new="recorded", at=report.recorded_at)
    for place, evidence in report.place.each(row, "evidence"):
        attach(place, evidence, report, context)


def attach(place, row, report, context):
    """Tie the kept file to the entry or reading."""
    link = "entry" if isinstance(report.made, ProgressEntry) else "reading"
    evidence = Evidence(
        file=context.paper(place, row),
        caption=row["caption"],
        is_public=row.get("public", False),
        added_by=context.account(place, "facilitator"),
        added_at=report.recorded_at,
        **{link: report.made},
    )
    context.save(place, evidence)


def judge(report, context):
    """The supervisor's word: returned with the reason, else verified, with its own figure where the file has one."""
    by, row, seen = context.account(report.place, "supervisor"), report.row, report.made
    is_entry = isinstance(seen, ProgressEntry)
    of = {"entry" if is_entry else "reading": seen}
    verification = Verification(by=by, at=report.seen_at, visit=report.visit, **of)
    if "returned" in row:
        verification.verdict, verification.reason = Verdict.RETURNED, row["returned"]
    else:
        figure = row.get("verified", row["percent" if is_entry else "value"])
        setattr(verification, "percent" if is_entry else "value", figure)
        verification.verdict, verification.reason = Verdict.VERIFIED, row.get("reason", "")
    context.save(report.place, verification)
    record_change(seen, by=by, old="recorded", new=verification.verdict, why=verification.reason, at=verification.at)


def lock_months(file, year, context):
    """The first months of the year are locked, each some weeks after its end."""
    by = context.accounts["facilitator"]
    for month in range(1, file.content.get("locked_months", 0) + 1):
        with file.at("locked_months"):
            at = moment(jalali.month_bounds(year.year, min(month, 12))[1] + LOCKED_AFTER, str(month))
            lock = MonthLock(year=year, month=month, by=by, at=at)
            lock.full_clean()
            lock.save(force_insert=True)
            record_change(lock, by=by, old="open", new="locked", at=at)
