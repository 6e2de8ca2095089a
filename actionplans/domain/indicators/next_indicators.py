"""Where an indicator starts in the next year, and whether its target still asks for anything."""

import datetime as dt
from decimal import Decimal
from typing import Any

from actionplans.domain.indicators.indicator_results import meets_target, verdicts_in_force
from actionplans.models import ActionPlan, Indicator
from actionplans.registries import measures

Start = tuple[Decimal, dt.date | None]


def counts_per_year(indicator: Indicator) -> bool:
    """Staff say so, or the portal counts it from each year's first day."""
    measure = measures.find(indicator.measure)
    return bool(indicator.is_yearly or (measure and measure.is_yearly))


def next_start(indicator: Indicator) -> Start:
    """Zero for a yearly count; otherwise the supervisor's last figure, or the old start if nothing was verified."""
    if counts_per_year(indicator):
        return Decimal(0), indicator.plan.year.end
    # Read the column itself: SQLite returns the decimal of a subquery with up to 15 digits, which no field accepts.
    newest: Any = verdicts_in_force(indicator).values_list("value", "reading__as_of").first()
    return newest or (indicator.baseline_value, indicator.baseline_on)


def following_copies(indicator: Indicator) -> list[Indicator]:
    """Its copies that still start where the portal put them, in plans that may be edited. Locked."""
    editable = ActionPlan.objects.filter(approved_by=None).exclude(
        pk__in=ActionPlan.objects.under_ballot().values("pk")
    )
    copies = list(indicator.copies.select_for_update(of=("self",)).filter(plan__in=editable))
    start = next_start(indicator) if copies else None
    return [copy for copy in copies if (copy.baseline_value, copy.baseline_on) == start]


def restart(copies: list[Indicator], indicator: Indicator) -> None:
    """Plans are copied before their year ends, so verdicts keep coming in that move the start."""
    for copy in copies:
        start = next_start(indicator)
        if (copy.baseline_value, copy.baseline_on) != start:
            copy.baseline_value, copy.baseline_on = start
            copy.row_version += 1
            copy.save(update_fields=["baseline_value", "baseline_on", "row_version"])


def is_reached(indicator: Indicator) -> bool:
    """Whether the target is met before the plan has begun. A limit that starts at 0 still has to be kept."""
    if indicator.direction == Indicator.Direction.DOWN and indicator.baseline_value == 0:
        return False
    return meets_target(indicator.baseline_value, indicator.target, indicator.direction)
