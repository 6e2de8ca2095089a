"""Progress reports of the live demo, with evidence and the supervisor's verdicts."""

import datetime as dt
from collections import defaultdict
from decimal import Decimal
from fractions import Fraction
from typing import Any

from django.core.files.base import ContentFile

from actionplans import services
from actionplans.models import ActionPlan, Activity, ProgressEntry, SupervisionVisit
from council.models import ProgramYear
from filing.uploads import store_file
from ops.demo import dates
from ops.demo.context import Demo, pick
from persian import jalali
from spreadsheets.export.spreadsheets import csv_text

BEHIND = Fraction(68, 100)
SLOW = Fraction(90, 100)
ON_TIME = Fraction(1)
RECORDED_AFTER, VERIFIED_AFTER, LOCKED_AFTER = (dt.timedelta(days=days) for days in (1, 4, 45))
VISIT_MONTHS = (3, 6, 9)
Reported = dict[int, list[int]]  # the percentages reported so far, by activity ID


def pace_of(demo: Demo, plan: ActionPlan) -> Fraction:
    """One plan a year is behind and one is slow; which ones changes with the year."""
    count = len(demo.content.content["plan"])
    return {0: BEHIND, count // 2: SLOW}.get((plan.number + 2 * plan.year.year) % count, ON_TIME)


def content_of(demo: Demo, plan: ActionPlan) -> dict[str, Any]:
    return next(row for row in demo.content.content["plan"] if row["number"] == plan.number)


def percent_done(activity: Activity, day: dt.date, pace: Fraction) -> int:
    """What is reported by the end of the day, in fives, at this share of the planned pace.

    Each activity starts and ends off its dates, and has good and bad months. It never falls from month to month.
    """
    if day < activity.start:
        return 0
    year, month, _day = jalali.to_jalali(day)
    salt = (year, activity.plan.number, activity.start)
    ends_the_year = jalali.to_jalali(activity.finish)[1] == 12
    late_start, late_finish = pick(-7, 21, "start", *salt), pick(-20, 0 if ends_the_year else 40, "finish", *salt)
    if pace < ON_TIME:  # a plan that reports an obstacle is not early
        late_start, late_finish = max(late_start, 0), max(late_finish, 0)
    worked = (day - activity.start).days + 1 - late_start + pick(-9, 9, month, *salt)
    elapsed = Fraction(worked, max((activity.finish - activity.start).days + 1 - late_start + late_finish, 1))
    most = min(100, 10 * pick(8, 11, year, activity.plan.number)) if ends_the_year else 100  # not all gets done
    return max(5, min(most, 5 * round(20 * elapsed * pace)))


def report_progress(demo: Demo, year: ProgramYear) -> None:
    """Last month's reports of the two slow plans still wait for the supervisor, who returned one of them."""
    plans = list(year.plans.order_by("number").prefetch_related("activities"))
    reported: Reported = defaultdict(list)
    for month, day in dates.report_days(year.year, demo.today).items():
        with demo.on(day + RECORDED_AFTER, hour=9):
            entries = [entry for plan in plans for entry in report_plan(demo, plan, day, reported)]
        is_latest = day == dates.last_report_day(demo.today)
        waiting = [entry for entry in entries if is_latest and pace_of(demo, entry.plan) < ON_TIME]
        with demo.on(day + VERIFIED_AFTER, hour=12):
            visit = visit_plans(demo, year, month, plans) if month in VISIT_MONTHS else None
            for entry in entries:
                if entry not in waiting:
                    services.verify_entry(entry=entry, by=demo.user("supervisor"), visit=visit)
            if len(waiting) > 1 and day >= jalali.year_bounds(jalali.year_of(demo.today))[0]:
                services.return_entry(entry=waiting[0], by=demo.user("supervisor"), reason=demo.text("returned"))


def report_plan(demo: Demo, plan: ActionPlan, day: dt.date, reported: Reported) -> list[ProgressEntry]:
    """Report each started, unfinished activity. ``reported`` is brought up to date."""
    pace = pace_of(demo, plan)
    content = content_of(demo, plan)
    percents = {activity: percent_done(activity, day, pace) for activity in plan.activities.all()}
    started = {row: percent for row, percent in percents.items() if row.start <= day and 100 not in reported[row.pk]}
    evidence = [evidence_of(demo, plan, day, started)] if started else []
    entries = []
    for activity, percent in started.items():
        trouble = {}
        if (pace == BEHIND and percent < 100) or (day == plan.year.end and percent < 90):
            trouble = trouble_of(demo, content)
        note = next_note(demo, content["activity"][activity.number - 1], percent, len(reported[activity.pk]))
        facts = {"narrative": note, "files": evidence, "typos": (), "by": demo.user("facilitator")}
        entries.append(
            services.record_entry(activity=activity, as_of=day, percent=Decimal(percent), **facts, **trouble)
        )
        reported[activity.pk].append(percent)
    return entries


def next_note(demo: Demo, activity: dict[str, Any], percent: int, earlier_reports: int) -> str:
    """No note is used twice: once an activity's notes run out, its reports have none until it is finished."""
    begun, continued, finished = (activity.get(key) or demo.text(key) for key in ("begun", "continued", "finished"))
    unused = [begun, continued, *activity.get("later", [])][earlier_reports:]
    return str(finished if percent == 100 else next(iter(unused), ""))


def trouble_of(demo: Demo, plan: dict[str, Any]) -> dict[str, str]:
    """The obstacle and corrective action of a plan in ``live.toml``, as arguments of a report."""
    obstacle = {name: plan[name] for name in ("obstacle", "obstacle_en")}
    if "action" not in plan:
        return obstacle | demo.pair("corrective_action", "corrective action")
    return obstacle | {"corrective_action": plan["action"], "corrective_action_en": plan.get("action_en", "")}


def evidence_of(demo: Demo, plan: ActionPlan, day: dt.date, percents: dict[Activity, int]) -> services.Attachment:
    heads = [" / ".join(demo.pair("head", key).values()) for key in ("activity", "percent")]
    text = csv_text(heads, [[f"{row.title} / {row.title_en}", percent] for row, percent in percents.items()])
    year, month, _day = jalali.to_jalali(day)
    upload = ContentFile(text.encode(), name=f"sample-plan-{plan.number}-{year}-{month:02d}.csv")
    file = store_file(upload, by=demo.user("facilitator"), is_sample=True)
    return services.Attachment(file, caption=demo.text("evidence"), is_public=True)


def visit_plans(demo: Demo, year: ProgramYear, month: int, plans: list[ActionPlan]) -> SupervisionVisit:
    behind = next(plan for plan in plans if pace_of(demo, plan) == BEHIND)
    findings = demo.pair("findings", f"visit: {month}/{year.year % 2}", plan=behind.number)
    visit: SupervisionVisit = services.record_visit(
        year=year, visited_on=jalali.today(), plans=plans, by=demo.user("supervisor"), **findings
    )
    return visit


def lock_months(demo: Demo, year: ProgramYear) -> None:
    for month, end in enumerate(jalali.month_ends(year.year)[:-1], 1):
        if end + LOCKED_AFTER < demo.today:
            with demo.on(end + LOCKED_AFTER):
                services.lock_month(year=year, month=month, by=demo.user("facilitator"))
