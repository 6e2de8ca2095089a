"""Whether a year's plan weights total 100 on every day."""

import datetime as dt
from decimal import Decimal

from actionplans.domain.progress.arithmetic import FULL, baseline_in_force
from actionplans.domain.progress.facts import YearFacts


def weights_in_force(facts: YearFacts, day: dt.date) -> Decimal:
    """The sum of the plan weights in force on a day, in percent; a stopped plan keeps its weight."""
    in_force = [baseline_in_force(plan.versions, day, facts.approved_on) for plan in facts.plans]
    return sum((baseline.weight for baseline in in_force if baseline is not None), Decimal(0))


def days_off_balance(facts: YearFacts, since: dt.date) -> tuple[tuple[dt.date, Decimal], ...]:
    """(day, sum) for ``since`` and each later day on which weights change and do not sum to 100.00, oldest first."""
    changes = {baseline.in_force_on for plan in facts.plans for baseline in plan.versions}
    days = sorted({since} | {day for day in changes if since <= day <= facts.end})
    sums = ((day, weights_in_force(facts, day)) for day in days)
    return tuple((day, total) for day, total in sums if total != FULL)
