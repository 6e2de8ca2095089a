"""Corrections of paper entries as readers see them."""

import datetime as dt
from dataclasses import dataclass, replace
from typing import Any

from django.utils import timezone
from django.utils.translation import get_language

from actionplans.models import ActionPlan
from actionplans.models.paper_correction import PaperCorrection
from council.models import Decision, ProgramYear
from council.registries.subjects import ShownDifference


@dataclass(frozen=True)
class CorrectedPlan:
    """What one correction changes in one plan. ``day`` is when it was made, not the paper's date."""

    title: str
    day: dt.date
    reason: str
    decision: Decision | None
    lines: list[ShownDifference]


def corrected_plan(correction: PaperCorrection, part: dict[str, Any]) -> CorrectedPlan:
    texts = part["en" if get_language() == "en" else "fa"]
    day = timezone.localdate((correction.decision or correction).recorded_at)
    lines = [ShownDifference(*line) for line in texts["lines"]]
    return CorrectedPlan(texts["title"], day, correction.reason, correction.decision, lines)


def plan_corrections(plan: ActionPlan) -> list[CorrectedPlan]:
    """Oldest first, including corrections of the paper's date if the paper approved the plan. One query."""
    rows = PaperCorrection.objects.in_force().filter(year=plan.year_id).select_related("decision")
    return [
        corrected_plan(row, part)
        for row in rows.order_by("decision_id")
        for part in row.changes
        if plan.pk in part["plans"]
    ]


def struck_plans(year: ProgramYear) -> list[CorrectedPlan]:
    """Revoked entries, and struck plans unless they are back on the paper, when their history says so. One query."""
    kinds = PaperCorrection.Kind
    rows = PaperCorrection.objects.in_force().filter(year=year, kind__in=[kinds.STRIKE, kinds.REVOKE])
    rows = rows.filter(plan__approved_by__paper_minutes=None).select_related("decision")
    rows = rows.exclude(original__in=Decision.objects.paper_amendments())  # their plans stay, and say so themselves
    newest = {row.changes[0]["plans"][0]: row for row in rows if row.kind == kinds.STRIKE}
    revoked = [row for row in rows if row.kind == kinds.REVOKE]
    return [
        *(replace(corrected_plan(row, row.changes[0]), title=row.get_kind_display()) for row in revoked),
        *(corrected_plan(row, row.changes[0]) for row in newest.values()),
    ]
