"""Which plan numbers of a year are taken, and the next free one."""

from actionplans.models import ActionPlan
from council.models import ProgramYear


def taken_numbers(year: ProgramYear) -> set[int]:
    """Those of the year's plans, and those that went to the council: its papers must never mean another plan."""
    proposed = ActionPlan.history.filter(year_id=year.pk).exclude(state=ActionPlan.State.DRAFT)
    return {*year.plans.values_list("number", flat=True), *proposed.values_list("number", flat=True)}


def free_number(taken: set[int], wanted: int | None = None) -> int:
    return max(taken, default=0) + 1 if wanted is None or wanted in taken else wanted


def next_number(year: ProgramYear) -> int:
    return free_number(taken_numbers(year))
