"""Reads the indicators of a closed year, with the values and targets that their plans' pages show."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from itertools import pairwise
from typing import Any, NamedTuple

from django.db.models import Exists, F, OuterRef, QuerySet
from django.utils import timezone

from actionplans.domain.indicators.indicator_results import Result, reading_fields, with_readings
from actionplans.domain.progress.figures import PlanProgress, YearProgress
from actionplans.models import ActionPlan, Indicator, IndicatorReading
from core.db.subqueries import annotations_compiled_daily


class Amendment(NamedTuple):
    """The target that was first approved, and the number of the decision that set the present one."""

    original: Decimal
    decision: str


@dataclass(frozen=True)
class YearResult(Result):
    plan: ActionPlan
    weight: Decimal
    verified_on: dt.date | None
    amendment: Amendment | None


def read_results(progress: YearProgress) -> list[YearResult]:
    """In the order of plans and indicators. One query; empty, without a query, unless the figures are final."""
    return read_plan_results(progress.plans, progress.day) if progress.figures.is_final else []


def read_plan_results(progress: Iterable[PlanProgress], day: dt.date) -> list[YearResult]:
    """The same for any plans on any day. One query."""
    plans = {row.plan.pk: row for row in progress}
    rows: QuerySet[Any] = Indicator.objects.filter(plan__in=list(plans)).order_by("plan__number", "number")
    rows = rows.annotate(**reading_columns(day))
    targets: defaultdict[Indicator, dict[int, Decimal]] = defaultdict(dict)
    for row in rows.annotate(version=F("baseline_rows__baseline__version"), approved=F("baseline_rows__target")):
        targets[row][row.version] = row.approved
    results = (result(row, plans[row.plan_id], versions) for row, versions in targets.items())
    return [row for row in results if row]


@annotations_compiled_daily
def reading_columns(day: dt.date) -> QuerySet[Any]:
    readings = IndicatorReading.objects.filter(indicator=OuterRef("pk"), as_of__lte=day)
    rows: QuerySet[Any] = with_readings(Indicator.objects.all(), day, "verified_at")
    return rows.annotate(has_readings=Exists(readings))


def result(indicator: Any, plan: PlanProgress, targets: dict[int, Decimal]) -> YearResult | None:
    """None for an indicator that its plan's page leaves out. ``targets``: by baseline version, revoked ones too."""
    if plan.figures is None:
        return None
    version = plan.figures.baseline.version
    baselines = sorted((row for row in plan.facts.baselines if row.version in targets), key=lambda row: row.version)
    history = [(targets[row.version], row.decision_number) for row in baselines if row.version <= version]
    is_in_force = version in targets if baselines else not indicator.is_removed
    if not is_in_force and not (history and indicator.has_readings):
        return None
    return YearResult(
        indicator=indicator,
        value=indicator.verified,
        target=targets.get(version, indicator.target),
        plan=plan.plan,
        weight=plan.figures.weight,
        verified_on=indicator.verified_at and timezone.localdate(indicator.verified_at),
        lacks_final_report=plan.figures.is_final and plan.figures.lacks_final_report,
        is_retired=not is_in_force,
        amendment=amendment(history),
        **reading_fields(indicator, plan.figures.cutoff),
    )


def amendment(history: list[tuple[Decimal, str]]) -> Amendment | None:
    """``history``: each baseline's target and decision, oldest first."""
    if not history or history[0][0] == history[-1][0]:
        return None
    changes = [decision for (before, _earlier), (after, decision) in pairwise(history) if before != after]
    return Amendment(history[0][0], changes[-1])
