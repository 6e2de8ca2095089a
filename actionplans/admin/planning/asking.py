"""Warn of obstacles to approval while the plans can still be edited."""

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from django.db.models import F, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from actionplans.domain.defaults import plan_weights
from actionplans.domain.indicators.indicator_results import reported_value, verified_value
from actionplans.domain.indicators.next_indicators import counts_per_year, is_reached
from actionplans.domain.shares import FULL, sum_of
from actionplans.models import ActionPlan, Activity, Indicator, PlanProposal
from actionplans.models.undecided import undecided
from actionplans.services.weights import activity_problems
from council.models import ProgramYear
from persian.jalali import year_name
from persian.numbers import number


def open_points(year: ProgramYear, plans: Sequence[ActionPlan], *, is_rebalanced: bool = False) -> list[str]:
    """The obstacles to approving these drafts together."""
    said = [text for plan in plans for text in activity_problems(plan)]
    said += zero_weights(plans) + reached_targets(plans) + outdated_starts(plans) + yearly_starts(plans)
    total = sum_with(year, plans)
    if total == FULL or is_rebalanced:
        return said
    if year.state != ProgramYear.State.PLANNING:
        text = _("With these plans, the year’s weights add up to %(sum)s. The proposal page will rebalance them.")
    else:
        text = _(
            "With these plans, the year’s weights add up to %(sum)s. The year can be approved only when they add up "
            "to 100."
        )
    return [*said, text % {"sum": number(total, 2)}]


def zero_weights(plans: Sequence[ActionPlan]) -> list[str]:
    """One sentence for each of these drafts, and each of their activities, that was given the weight 0."""
    of_plan = _("%(plan)s has no weight, so it would not count towards the year’s progress.")
    of_activity = _("%(plan)s: “%(activity)s” has a weight of 0, so it would not count towards the plan’s progress.")
    rows = Activity.objects.filter(plan__in=plans, weight=0, is_weight_blank=False).select_related("plan")
    return [
        *(of_plan % {"plan": plan} for plan in plans if not plan.weight and not plan.is_weight_blank),
        *(of_activity % {"plan": row.plan, "activity": row} for row in rows),
    ]


def reached_targets(plans: Sequence[ActionPlan]) -> list[str]:
    """One sentence for each indicator that starts at or beyond its target. One query."""
    text = _(
        "%(plan)s: “%(indicator)s” starts at %(start)s (%(direction)s), so its target of %(target)s is already reached."
    )
    rows = Indicator.objects.current().filter(plan__in=[plan.pk for plan in plans]).select_related("plan")
    return [
        text % (start_facts(row) | {"direction": row.get_direction_display(), "target": number(row.target)})
        for row in rows.order_by("plan__number", "number")
        if is_reached(row)
    ]


def outdated_starts(plans: Sequence[ActionPlan]) -> list[str]:
    """One sentence for each copy that kept its old start because no reported value was verified. One query."""
    text = _(
        "%(plan)s: “%(indicator)s” still starts at %(start)s, although %(reported)s was reported in %(year)s and not "
        "verified. Check the starting value and the target."
    )
    source = OuterRef("copied_from")
    copies = Indicator.objects.current().filter(plan__in=plans, baseline_value=F("copied_from__baseline_value"))
    rows: QuerySet[Any] = copies.annotate(
        verified=verified_value(source), reported=reported_value(source), year=F("copied_from__plan__year__year")
    )
    rows = rows.filter(verified=None, reported__isnull=False).exclude(reported=F("baseline_value"))
    return [
        text % (start_facts(row) | {"reported": number(row.reported), "year": year_name(row.year)})
        for row in rows.select_related("plan").order_by("plan__number", "number")
        if not counts_per_year(row)
    ]


def yearly_starts(plans: Sequence[ActionPlan]) -> list[str]:
    """One sentence for each yearly count that was copied before it was marked as one. One query."""
    text = _("%(plan)s: “%(indicator)s” is counted per year, but starts at %(start)s instead of 0.")
    copies = Indicator.objects.current().filter(plan__in=plans, copied_from__isnull=False).exclude(baseline_value=0)
    rows = copies.filter(Q(is_yearly=True) | Q(copied_from__is_yearly=True))
    return [text % start_facts(row) for row in rows.select_related("plan").order_by("plan__number", "number")]


def start_facts(row: Indicator) -> dict[str, object]:
    return {"plan": row.plan, "indicator": row, "start": number(row.baseline_value)}


def weights_asked(year: ProgramYear) -> str:
    """A warning if the proposed weights do not sum to 100; otherwise ''. Two queries."""
    total = sum_with(year, [])
    if year.state == ProgramYear.State.PLANNING or total == FULL:
        return ""
    text = _(
        "With the proposals so far, the plan weights add up to %(sum)s. The decision can be adopted only when they "
        "add up to 100, so propose weights for the other plans too."
    )
    return text % {"sum": number(total, 2)}


def sum_with(year: ProgramYear, plans: Sequence[ActionPlan]) -> Decimal:
    """The total weight of these plans and all approved or proposed ones."""
    keys = {plan.pk for plan in plans}
    drafts = set(year.plans.proposable().values_list("pk", flat=True))
    open_changes = PlanProposal.objects.filter(undecided(), plan__year=year)
    new = {
        plan: Decimal(said["weight"]) for plan, said in open_changes.values_list("plan", "payload") if "weight" in said
    }
    new |= {plan.pk: weight for plan, weight in plan_weights(year, keys).items()} if keys else {}
    counting = [plan for plan in year.plans.all() if plan.pk in keys or plan.pk not in drafts]
    return sum_of([new.get(plan.pk, plan.weight) for plan in counting])
