"""Reads what a plan's page shows: the newest of everything. ``plan_reading`` reads its history."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from accounts.domain.current_user import AnyUser
from actionplans.domain.amendments.past_values import rewind
from actionplans.domain.budget.money import Line, day_of_money, funding_lines
from actionplans.domain.progress.figures import PlanProgress, plan_progress
from actionplans.models import ActionPlan, Evidence, ProgressEntry
from council.models import ProgramYear
from filing.withholding import Withheld
from reports.domain.reading.obstacles import public_obstacles
from reports.domain.reading.plan_reading import ReportCount, count_reports, read_indicators, read_paper_corrections
from reports.domain.reading.reading import needs_reason
from reports.domain.reading.year_results import YearResult


@dataclass
class PlanSummary:
    """``reports`` and ``counts`` are by activity id, ``evidence`` by report id."""

    progress: PlanProgress
    reports: dict[Any, Any]
    counts: dict[Any, ReportCount]
    evidence: dict[int, list[Evidence]]
    reasons: list[dict[str, Any]]
    results: list[YearResult]
    money: list[Line]
    withheld: Withheld
    is_corrected: bool


def read_summary(year: ProgramYear, number: int, *, user: AnyUser, day: dt.date | None) -> PlanSummary | None:
    """None if this user sees no such plan."""
    plans = ActionPlan.objects.visible_to(user).select_related("lead", "approved_by", "stopped_by")
    plan = plans.filter(year=year, number=number).first()
    if plan is None:
        return None
    plan.year = year
    progress = plan_progress(plan, day=day)
    withheld = Withheld(user)
    results = read_indicators(progress)
    reports = withheld.mask(newest_reports(progress))
    rewind([plan, *(row.indicator for row in results)], year, progress.day)
    reasons = public_obstacles([progress] if needs_reason(progress.figures) else [], progress.day, withheld)
    return PlanSummary(
        progress=progress,
        reports={row.activity_id: row for row in reports},
        counts=count_reports(plan, Q(as_of__lte=progress.day)),
        evidence=public_evidence(reports),
        reasons=reasons.get(plan.pk, []),
        results=[row for row in results if not row.is_retired],
        money=funding_lines(plan.fundings.all(), user=user, day=day_of_money(year, progress.day)),
        withheld=withheld,
        is_corrected=bool(read_paper_corrections(plan)),
    )


def newest_reports(progress: PlanProgress) -> list[ProgressEntry]:
    """Each activity's newest verified report, or else its newest waiting one."""
    activities = progress.figures.activities if progress.figures else ()
    shown = (row.verified_entry or row.reported_entry for row in activities)
    return list(ProgressEntry.objects.filter(pk__in=[entry.id for entry in shown if entry]).order_by())


def public_evidence(reports: list[ProgressEntry]) -> dict[Any, list[Evidence]]:
    """Includes withheld files, in whose place the page shows a notice."""
    found = defaultdict(list)
    for row in Evidence.objects.filter(entry__in=reports, is_public=True).select_related("file").order_by("pk"):
        found[row.entry_id].append(row)
    return found
