"""What a firm owes, for its account and for the admin: dues, and the course fees of the people it enrolled."""

from dataclasses import dataclass
from itertools import groupby
from typing import Any

from django.db.models import OuterRef
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.start import Panel
from dues.domain.balances import Account, course_accounts_of_firms
from dues.domain.settlement import covered_by_credit
from dues.models import Charge, Receipt, sum_of
from members.models import Firm
from trainings.models import Course


@dataclass(frozen=True)
class CourseFees:
    course: Course
    accounts: list[Account]

    @property
    def outstanding(self) -> int:
        return sum(account.outstanding for account in self.accounts)


def by_course(accounts: list[Account]) -> list[CourseFees]:
    """``accounts`` are in the order of their courses."""
    return [CourseFees(course, list(rows)) for course, rows in groupby(accounts, lambda one: one.subject.course)]


@dataclass(frozen=True)
class Debt:
    """What one firm owes over all years. ``charges`` have ``balance`` and ``pending``; ``credit`` covers part of it."""

    firm: Firm
    charges: list[Any]
    courses: list[CourseFees]
    credit: int

    @property
    def dues(self) -> int:
        return sum(charge.balance for charge in self.charges)

    @property
    def course_fees(self) -> int:
        return sum(course.outstanding for course in self.courses)

    @property
    def total(self) -> int:
        return self.dues + self.course_fees


def list_debts(firms: list[Firm]) -> list[Debt]:
    """One for each firm. Three queries at most, unless one has credit."""
    unsettled = Charge.objects.with_balance().filter(firm__in=firms).exclude(balance=0).select_related("schedule")
    charges = list(unsettled.annotate(pending=sum_of(Receipt.objects.pending().filter(charge=OuterRef("pk")))))
    accounts = course_accounts_of_firms(firms)
    fees = [account for account in accounts if account.outstanding]
    has_credit = any(row.balance < 0 for row in (*charges, *accounts))
    covered = covered_by_credit([firm.pk for firm in firms] if has_credit else [])
    return [
        Debt(
            firm,
            charges=[charge for charge in charges if charge.firm_id == firm.pk and charge.balance > 0],
            courses=by_course([account for account in fees if account.subject.firm_id == firm.pk]),
            credit=sum(amount for subject, amount in covered.items() if subject.firm_id == firm.pk),
        )
        for firm in firms
    ]


def amounts_owed(firms: list[Firm], _user: User) -> list[Panel]:
    """A card for each firm that owes something."""
    template = "dues/to_pay.html"
    return [
        Panel(title=_("To pay"), template=template, context={"debt": one}, place=one.firm.tracking_code, is_first=True)
        for one in list_debts(firms)
        if one.total
    ]
