"""What is owed and paid: for one charge or enrolment, and in total for a year."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Q, Sum

from dues.models import Charge, FeeSchedule, Payment, PublishedPayment
from members.batching import LEAST_CHANGED
from persian.jalali import today
from trainings.models import Enrolment

OWES_COURSE_FEE = (Enrolment.State.CONFIRMED, *Enrolment.ENDED_WITH_RESULT)
Subject = Charge | Enrolment


@dataclass(frozen=True)
class Account:
    """A negative ``balance`` is a credit: the fee was lowered, or the learner withdrew, after it was paid."""

    subject: Any
    fee: int
    payments: list[Payment]

    @property
    def counting(self) -> list[Payment]:
        return [payment for payment in self.payments if not payment.is_reversed]

    @property
    def paid(self) -> int:
        return sum(payment.amount for payment in self.counting if not payment.is_waiver)

    @property
    def waived(self) -> int:
        return sum(payment.amount for payment in self.counting if payment.is_waiver)

    @property
    def balance(self) -> int:
        return self.fee - self.paid - self.waived

    @property
    def outstanding(self) -> int:
        return max(self.balance, 0)

    @property
    def credit(self) -> int:
        """Never more than was paid: a waiver that is no longer needed is not money."""
        return min(max(-self.balance, 0), self.paid)

    @property
    def is_overdue(self) -> bool:
        return isinstance(self.subject, Charge) and self.balance > 0 and self.subject.due_on < today()


def fee_of(subject: Subject) -> int:
    if isinstance(subject, Charge):
        return subject.schedule.fee_for(subject.size)
    return subject.course.fee if subject.state in OWES_COURSE_FEE and not subject.course.is_cancelled else 0


def accounts_of(subjects: list[Any]) -> list[Account]:
    """The accounts of charges, or of enrolments, in one query."""
    if not subjects:
        return []
    are_charges = isinstance(subjects[0], Charge)
    own = Q(charge__in=subjects) | Q(charge__merged_into__in=subjects) if are_charges else Q(enrolment__in=subjects)
    payments: dict[int, list[Payment]] = {subject.pk: [] for subject in subjects}
    for row in Payment.objects.filter(own).with_self_recorded().select_related("reversal", "charge", "recorded_by"):
        payments[(row.charge.merged_into_id or row.charge_id) if are_charges else row.enrolment_id].append(row)
    return [Account(subject, fee_of(subject), payments[subject.pk]) for subject in subjects]


def account_of(subject: Subject) -> Account:
    return accounts_of([subject])[0]


def accounts_of_firms(firms: list[Any]) -> list[Account]:
    """Newest year first. Two queries."""
    charges = Charge.objects.filter(firm__in=firms, merged_into=None).select_related("schedule__network", "firm")
    return accounts_of(list(charges))


@dataclass
class YearTotals:
    """The exact sums, for those who manage dues."""

    schedule: FeeSchedule
    members: int = 0
    payers: int = 0
    charged: int = 0
    paid: int = 0
    waived: int = 0
    outstanding: int = 0


def year_totals() -> list[YearTotals]:
    """Newest year first. Two queries."""
    totals = {schedule.pk: YearTotals(schedule) for schedule in FeeSchedule.objects.select_related("network")}
    rows = Charge.objects.with_balance().order_by().values_list("schedule", "fee", "paid", "waived") if totals else []
    for schedule, fee, paid, waived in rows:
        year = totals[schedule]
        year.members += 1
        year.payers += paid > 0
        year.charged += fee
        year.paid += paid
        year.waived += waived
        year.outstanding += max(fee - paid - waived, 0)
    return list(totals.values())


@dataclass(frozen=True)
class PublicTotals:
    """``received`` holds the published batches only, and is None while it would be about too few members."""

    schedule: FeeSchedule
    members: int
    payers: int
    received: int | None


def public_totals() -> list[PublicTotals]:
    """Newest year first. Three queries."""
    published = dict(PublishedPayment.objects.values_list("payment__charge__schedule").annotate(Sum("amount")))
    return [
        PublicTotals(
            year.schedule,
            year.members,
            year.payers,
            published.get(year.schedule.pk) if year.payers >= LEAST_CHANGED else None,
        )
        for year in year_totals()
    ]
