"""What a plan gets for whatever was left blank, whether it was typed, copied, imported or made from an idea.

A blank weight or start is a flag on the row. Its column holds the default, so readers need not know about blanks.
"""

import datetime as dt
from collections.abc import Collection, Sequence
from decimal import Decimal
from typing import Any

from actionplans.domain.progress.facts import ActivityFacts
from actionplans.domain.shares import FULL, filled, fitted, sum_of
from actionplans.models import ActionPlan, Activity
from council.models import ProgramYear

BLANK_FLAGS = {"weight": "is_weight_blank", "start": "is_start_blank"}


def blanks_of(row: Any) -> dict[str, None]:
    """The fields of a row, or of its historical record, that were left blank."""
    return {name: None for name, flag in BLANK_FLAGS.items() if getattr(row, flag, False)}


def typed_weight(row: ActionPlan | Activity) -> Decimal | None:
    return None if row.is_weight_blank else row.weight


def set_values(row: Any, values: dict[str, Any]) -> None:
    """Set attributes. None for a weight or a start leaves it blank, and any other value fills it in."""
    for name, value in values.items():
        if name in BLANK_FLAGS:
            setattr(row, BLANK_FLAGS[name], value is None)
        if value is not None or name != "weight":
            setattr(row, name, value)
    if isinstance(row, Activity):
        fill_blanks(row, row.plan.year)


def fill_blanks(row: Any, year: ProgramYear) -> None:
    """Make a plan or activity storable. ``share_weights`` and ``share_activities`` then work out blank weights."""
    if row.weight is None:
        row.weight = Decimal(0)
        row.is_weight_blank = True
    if isinstance(row, Activity):
        row.finish = row.finish or year.end
        if not row.start:
            row.is_start_blank = row.profile != Activity.Profile.MILESTONE
            row.start = year.start if row.is_start_blank else row.finish


def record_dates(row: Activity, year: ProgramYear) -> None:
    """Record whether dates were given, after ``fill_blanks``. The year's last day alone promises no pace.

    A caller that knows the start to be nobody's choice, as for «مستمر», has set ``has_dates`` to False.
    """
    has_start = not row.is_start_blank and row.has_dates is not False
    row.has_dates = has_start or row.finish != year.end or row.profile == Activity.Profile.MILESTONE


def get_schedule(row: Activity) -> tuple[Any, ...]:
    """What ``has_dates`` is about. The blank start of an approved activity has become a date."""
    return row.start, row.finish, row.profile, row.plan.is_draft and row.is_start_blank


def were_dates_given(row: Activity) -> bool:
    """The recorded answer, or for an older activity what its dates suggest."""
    if row.has_dates is not None:
        return row.has_dates
    first = row.baseline_rows.order_by("baseline__version").values_list("baseline__in_force_on", flat=True).first()
    is_milestone = row.profile == Activity.Profile.MILESTONE
    facts = ActivityFacts(row.pk, row.weight, row.start, row.finish, is_milestone)
    return facts.has_dates(first or row.plan.year.start)


def default_start(year: ProgramYear, decided_on: dt.date, finish: dt.date) -> dt.date:
    return decided_on if year.start <= decided_on <= finish else year.start


def share_activities(plan: ActionPlan) -> None:
    rows = list(plan.activities.order_by("number"))
    store_weights(rows, filled([typed_weight(row) for row in rows]))


def complete_activities(plan: ActionPlan, decided_on: dt.date) -> list[Activity]:
    """Return the activities as the decision approves them. A plan without any gets itself as one."""
    if not plan.activities.exists():
        own = Activity(plan=plan, number=plan.next_number(Activity), title=plan.title, title_en=plan.title_en)
        fill_blanks(own, plan.year)
        record_dates(own, plan.year)
        own.save()
    rows = fit_activities(plan)
    start_blanks(rows, plan.year, decided_on)
    return rows


def fit_activities(plan: ActionPlan) -> list[Activity]:
    rows = list(plan.activities.select_related("plan__year").order_by("number"))
    store_weights(rows, fitted([typed_weight(row) for row in rows]))
    return rows


def start_blanks(activities: Sequence[Activity], year: ProgramYear, decided_on: dt.date) -> None:
    for row in activities:
        if row.is_start_blank:
            row.start = default_start(year, decided_on, row.finish)
            Activity.objects.filter(pk=row.pk).update(start=row.start)


def plan_weights(year: ProgramYear, proposing: Collection[int] = ()) -> dict[ActionPlan, Decimal]:
    """The weights of the year's drafts, once those with the keys ``proposing`` are proposed too.

    A draft changes no weight that is before the council until it is proposed itself.
    """
    plans = list(year.plans.order_by("number"))
    drafts = [plan for plan in plans if plan.is_draft]
    current = {plan: plan.weight for plan in drafts}
    if not any(plan.is_weight_blank for plan in drafts):
        return current
    waiting = set(year.plans.awaiting_approval())
    locked = find_locked_drafts(year, plans, waiting)
    free = [plan for plan in drafts if plan not in locked]
    fixed = [plan.weight for plan in plans if plan not in free]
    return current | weigh_free_drafts(free, fixed, waiting, proposing)


def find_locked_drafts(year: ProgramYear, plans: list[ActionPlan], waiting: set[ActionPlan]) -> set[ActionPlan]:
    """Return the drafts whose weights must stay as they are. ``waiting`` are those that await approval."""
    approved_total = sum_of(plan.weight for plan in plans if not plan.is_draft)
    if approved_total < FULL:
        return set(year.plans.under_ballot())
    return waiting  # their proposals have made room for exactly these weights


def weigh_free_drafts(
    free: list[ActionPlan], fixed: list[Decimal], waiting: set[ActionPlan], proposing: Collection[int]
) -> dict[ActionPlan, Decimal]:
    """Return new weights for the drafts that are not locked. ``fixed`` are the weights of the year's other plans."""
    typed = [typed_weight(plan) for plan in free]
    are_all_proposed = all(plan in waiting or plan.pk in proposing for plan in free)
    is_proposing_blank = any(plan.is_weight_blank and plan.pk in proposing for plan in free)
    if are_all_proposed or is_proposing_blank:
        # Typed weights shrink to make room for a blank one only when that goes to the council.
        return dict(zip(free, fitted(typed, fixed), strict=True))
    shares = dict(zip(free, filled([*typed, *fixed]), strict=False))
    if proposing:
        return shares
    return {plan: share for plan, share in shares.items() if plan not in waiting}


def share_weights(year: ProgramYear, proposing: Collection[int] = ()) -> None:
    """Call it with the year locked, whenever a plan comes or goes or a weight changes."""
    weights = plan_weights(year, proposing)
    store_weights(list(weights), list(weights.values()))


def store_weights(rows: Sequence[Any], weights: Sequence[Decimal]) -> None:
    """A blank's new share is nobody's edit, so it leaves no history and outdates no open form."""
    for row, weight in zip(rows, weights, strict=True):
        if row.weight == weight:
            continue
        row.weight = weight
        if row.is_weight_blank:
            type(row).objects.filter(pk=row.pk).update(weight=weight)
        else:
            row.row_version += 1
            row.save(update_fields=["weight", "row_version"])
