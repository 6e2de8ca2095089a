"""Reads the indicators of a closed year, with the values and targets that their plans' pages show."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass
from decimal import Decimal
from itertools import pairwise
from typing import Any, NamedTuple

from django.db.models import F, QuerySet
from django.utils import timezone

from actionplans.figures import PlanProgress, YearProgress
from actionplans.models import ActionPlan, Indicator, IndicatorReading
from reports.plan_years import Result


class Amendment(NamedTuple):
    """The target that was first approved, and the number of the decision that set the present one."""

    original: Decimal
    decision: str


class Verified(NamedTuple):
    value: Decimal | None = None
    day: dt.date | None = None


@dataclass(frozen=True)
class YearResult(Result):
    plan: ActionPlan
    weight: Decimal
    verified_on: dt.date | None
    is_retired: bool
    amendment: Amendment | None

    @property
    def is_missed(self) -> bool:
        return self.value is not None and not self.is_met and not self.is_retired


def read_results(progress: YearProgress) -> list[YearResult]:
    """In the order of plans and indicators. Two queries; empty, without a query, unless the figures are final."""
    if not progress.figures.is_final:
        return []
    plans = {row.plan.pk: row for row in progress.plans}
    rows: QuerySet[Any] = Indicator.objects.filter(plan__in=list(plans)).order_by("plan__number", "number")
    targets: defaultdict[Indicator, dict[int, Decimal]] = defaultdict(dict)
    for row in rows.annotate(version=F("baseline_rows__baseline__version"), approved=F("baseline_rows__target")):
        targets[row][row.version] = row.approved
    values = read_values(list(plans), progress.day) if targets else {}
    results = (result(row, plans[row.plan_id], versions, values.get(row.pk)) for row, versions in targets.items())
    return [row for row in results if row]


def read_values(plans: list[int], day: dt.date) -> dict[int, Verified]:
    """For each indicator that has readings, the newest one whose latest verdict verifies it."""
    readings = IndicatorReading.objects.filter(indicator__plan__in=plans, as_of__lte=day)
    readings = readings.order_by("as_of", "pk", "verifications__pk")
    rows = readings.values_list("pk", "indicator", "verifications__value", "verifications__at")
    latest = {row[0]: row[1:] for row in rows}.values()
    values = {indicator: Verified() for indicator, _value, _at in latest}
    return values | {pk: Verified(value, timezone.localdate(at)) for pk, value, at in latest if value is not None}


def result(
    indicator: Indicator, plan: PlanProgress, targets: dict[int, Decimal], verified: Verified | None
) -> YearResult | None:
    """None for an indicator that its plan's page leaves out. ``targets``: by baseline version, revoked ones too."""
    if plan.figures is None:
        return None
    version = plan.figures.baseline.version
    baselines = sorted((row for row in plan.facts.baselines if row.version in targets), key=lambda row: row.version)
    history = [(targets[row.version], row.decision_number) for row in baselines if row.version <= version]
    is_in_force = version in targets if baselines else not indicator.is_removed
    if not is_in_force and not (history and verified):
        return None
    value, day = verified or Verified()
    return YearResult(
        indicator=indicator,
        value=value,
        target=targets.get(version, indicator.target),
        plan=plan.plan,
        weight=plan.figures.weight,
        verified_on=day,
        is_retired=not is_in_force,
        amendment=amendment(history),
    )


def amendment(history: list[tuple[Decimal, str]]) -> Amendment | None:
    """``history``: each baseline's target and decision, oldest first."""
    if not history or history[0][0] == history[-1][0]:
        return None
    changes = [decision for (before, _earlier), (after, decision) in pairwise(history) if before != after]
    return Amendment(history[0][0], changes[-1])
