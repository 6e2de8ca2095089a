"""A year's budget by plan, summed from the lines that each plan's Budget tab shows."""

from dataclasses import dataclass
from decimal import Decimal

from accounts.models import User
from actionplans.admin.detail.selectors import budget_lines, counted_lines
from actionplans.domain.budget.budget_lines import BudgetLine, sum_paid
from actionplans.domain.budget.money import Sums, grouped
from actionplans.domain.budget.support_words import in_kind_note
from actionplans.domain.plan_titles import listed_title
from actionplans.models import ActionPlan
from council.models import ProgramYear
from persian.numbers import MILLION, number


def millions(amounts: list[int]) -> Decimal | None:
    """None if there is nothing to add up."""
    return Decimal(sum(amounts)) / MILLION if amounts else None


@dataclass(frozen=True)
class Totals:
    """In million rials. ``pledged`` is the Budget tab's total, which for a draft includes unapproved lines."""

    pledged: Decimal | None
    approved: Decimal | None
    paid: Decimal | None
    left: Decimal | None
    by_kind: Sums  # in rials

    @classmethod
    def of(cls, lines: list[BudgetLine]) -> Totals:
        approved = [line for line in lines if not line.funding.is_open]
        return cls(
            pledged=millions([line.amount for line in lines]),
            approved=millions([line.amount for line in approved]),
            paid=millions([line.paid for line in approved if line.paid]),
            left=millions([line.outstanding for line in approved]),
            by_kind=sum_paid(approved),
        )

    @property
    def in_kind(self) -> str:
        return in_kind_note(self.by_kind, lambda rials: str(number(millions([rials]), 1)))

    @property
    def share_paid(self) -> Decimal | None:
        return 100 * self.paid / self.approved if self.paid and self.approved else None


@dataclass(frozen=True)
class PlanBudget:
    plan: ActionPlan
    lines: list[BudgetLine]

    @property
    def title(self) -> str:
        return listed_title(self.plan)

    @property
    def totals(self) -> Totals:
        return Totals.of(self.lines)

    @property
    def is_stopped(self) -> bool:
        """Whether stopped payments explain why paid and left do not add up to the approved amount."""
        return any(unpaid for line in self.lines for _row, unpaid in line.stopped)


def year_budget(year: ProgramYear, user: User) -> list[PlanBudget]:
    """Two queries."""
    lines = dict(grouped(budget_lines(user, plan__year=year), lambda line: line.funding.plan_id))
    plans = year.plans.visible_to(user).order_by("number")
    return [PlanBudget(plan, counted_lines(plan, lines.get(plan.pk, []))) for plan in plans]
