"""A period's money, in cash and in kind apart."""

from dataclasses import dataclass

from actionplans.domain.budget.money import Sums
from actionplans.models import Funding
from editions.documents.interim.reading import Document
from editions.domain.closing.figures import plan_budgets
from editions.domain.payments import sum_lines


@dataclass(frozen=True)
class Account:
    """The budget lines of one kind at the period's end. ``payments``: by plan, what the period added to them."""

    kind: str
    sums: Sums
    budgets: dict[str, dict[str, int]]
    payments: dict[str, int]

    @property
    def is_in_kind(self) -> bool:
        return self.kind == Funding.Kind.IN_KIND

    @property
    def paid_in_period(self) -> int:
        return sum(self.payments.values())


def read_accounts(before: list[Document], after: list[Document]) -> list[Account]:
    """One for each kind that has a line, cash first.

    A period has what was paid by its last day less what was paid before it, so that periods add up to the year.
    """
    accounts = []
    for kind in Funding.Kind:
        lines = [line for line in after if line["kind"] == kind]
        budgets = budgets_by_plan(lines)
        earlier = budgets_by_plan([line for line in before if line["kind"] == kind])
        payments = {key: own["paid"] - earlier.get(key, {}).get("paid", 0) for key, own in budgets.items()}
        if lines:
            accounts.append(Account(kind, sum_lines(lines), budgets, payments))
    return accounts


def budgets_by_plan(lines: list[Document]) -> dict[str, dict[str, int]]:
    return plan_budgets({"money": {"lines": lines}})
