"""What a firm owes, as its account shows it: dues, and the course fees of the people it enrolled."""

from dataclasses import dataclass
from itertools import groupby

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


def amounts_owed(firms: list[Firm], _user: User) -> list[Panel]:
    """A card for each firm that owes something. Three queries at most, unless one has credit."""
    unsettled = Charge.objects.with_balance().filter(firm__in=firms).exclude(balance=0).select_related("schedule")
    charges = list(unsettled.annotate(pending=sum_of(Receipt.objects.pending().filter(charge=OuterRef("pk")))))
    accounts = course_accounts_of_firms(firms)
    fees = [account for account in accounts if account.outstanding]
    has_credit = any(row.balance < 0 for row in (*charges, *accounts))
    covered = covered_by_credit([firm.pk for firm in firms] if has_credit else [])
    panels = []
    for firm in firms:
        dues = [charge for charge in charges if charge.firm_id == firm.pk and charge.balance > 0]
        courses = by_course([account for account in fees if account.subject.firm_id == firm.pk])
        if total := sum(charge.balance for charge in dues) + sum(course.outstanding for course in courses):
            credit = sum(amount for debt, amount in covered.items() if debt.firm_id == firm.pk)
            context = {"credit": credit, "firm": firm, "charges": dues, "courses": courses, "total": total}
            place = firm.tracking_code
            template = "dues/to_pay.html"
            panels.append(Panel(title=_("To pay"), template=template, context=context, place=place, is_first=True))
    return panels
