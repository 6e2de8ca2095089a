"""The headline and the funders of an adopted decision, as they stood on the day of the vote (I34)."""

from collections.abc import Collection
from decimal import Decimal

from django.contrib.auth.models import AnonymousUser

from actionplans.domain.budget.money import funding_lines
from actionplans.domain.last_year import read_last_year_money
from actionplans.domain.linked_items import funding_item
from actionplans.domain.overview.budget import Budget, BudgetLine
from actionplans.domain.shares import FULL
from actionplans.models import Baseline, Funding, PlanProposal
from council.models import Decision


def read_adopted_budget(decision: Decision, fundings: list[Funding]) -> Budget | None:
    """``fundings``: its budget lines, with their plans, years and institutions.

    None where one headline would not describe the decision: it amends plans, spans years, or funds other plans than
    those that it approves. None also for a decision from paper, whose copy may have been corrected since.
    """
    years = {funding.plan.year.year for funding in fundings}
    if len(years) != 1 or decision.is_paper_approval or not decision.is_in_force:
        return None
    acts = dict(decision.plan_proposals.filter(plan__year__year__in=years).values_list("plan", "act"))
    funded = {funding.plan_id for funding in fundings}
    plans = set(acts) or funded
    if set(acts.values()) - {PlanProposal.Act.APPROVE} or funded - plans:
        return None
    budget = Budget(
        year=years.pop(),
        plan_count=len(plans),
        approves_plans=bool(acts),
        lines=[BudgetLine.of(funding_item(funding).stored()) for funding in fundings],
        institutions={funding.institution_id: funding.institution for funding in fundings},
    )
    if not acts:
        budget.approved_apart = sum_approved_apart(decision, plans)
    if decision.adopted_on and sum_weights(decision, plans) == FULL:
        budget.last_year = read_last_year_money(budget.year, decision.adopted_on)
    return budget


def sum_approved_apart(decision: Decision, plans: Collection[int]) -> int:
    others = Funding.objects.filter(plan__in=plans).exclude(decision=decision)
    return sum(line.approved for line in funding_lines(others, user=AnonymousUser(), day=decision.adopted_on))


def sum_weights(decision: Decision, plans: Collection[int]) -> Decimal:
    """Of each plan's newest version on the day of the vote."""
    versions = Baseline.objects.filter(plan__in=plans, decision__adopted_on__lte=decision.adopted_on)
    weights = dict(versions.order_by("version").values_list("plan", "weight"))
    return sum(weights.values(), Decimal(0))
