"""What each member is charged, and the payments against charges and course fees."""

import datetime as dt
from functools import cached_property
from typing import Any

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.domain.current_user import AnyUser
from core.db.constraints import always, once
from core.db.periods import in_force
from dues.models.schedule import MONTHS, MOST_RIALS, FeeSchedule, rated_size
from filing.append_only import AppendOnlyQuerySet
from filing.models import StoredFile
from members.models import Firm, Representative
from persian.fields import NormalisedCharField
from persian.jalali import today
from persian.number_words import spelled_out
from persian.numbers import rial
from trainings.models import Enrolment

TIME_TO_PAY = dt.timedelta(days=30)  # for a member who is charged shortly before the due date, or after it
USER = "accounts.User"
TRANSFERRED = Q(is_credit_transfer=True)
RECEIVED = Q(is_credit_transfer=False, is_waiver=False, amount__gt=0)
REFUNDED = Q(is_credit_transfer=False, amount__lt=0)


def amount_field() -> models.BigIntegerField[int, int]:
    return models.BigIntegerField(_("amount (rials)"), validators=[MinValueValidator(1), MaxValueValidator(MOST_RIALS)])


def sum_of(payments: models.QuerySet[Any]) -> Coalesce:
    """The total of a correlated queryset as an expression; 0 if it is empty."""
    total = payments.order_by().annotate(every=Value(1)).values("every").annotate(total=Sum("amount")).values("total")
    return Coalesce(Subquery(total), 0, output_field=models.BigIntegerField())


def account_keys(rows: models.QuerySet[Any], successor: str) -> models.QuerySet[Any]:
    """For a subquery of payments: the outer row's key, and those of the rows whose ``successor`` field names it.

    With OR in place of the union, an analysed SQLite reads the whole table for each account.
    """
    keys = rows.order_by().values("pk")
    account = OuterRef(OuterRef("pk"))
    return keys.filter(pk=account).union(keys.filter(**{successor: account}), all=True).order_by()


class ChargeQuerySet(models.QuerySet["Charge"]):
    def visible_to(self, user: AnyUser) -> ChargeQuerySet:
        """Whoever manages dues sees every member's charges; a firm's people see its own."""
        return self if user.has_perm("dues.view_charge") else self.filter(firm__in=Firm.objects.of(user).values("pk"))

    def with_balance(self) -> Any:
        """The charges that count, with ``fee``, net ``paid``, ``waived``, ``balance`` and ``has_pending_receipt``."""
        # By keys: a condition across the join would scan all payments for each charge.
        own = account_keys(Charge.objects.all(), "merged_into")
        payments = Payment.objects.counting().filter(charge__in=own)
        listed = Case(*(When(size=size, then=F(f"schedule__{size}")) for size in Firm.Size.values))
        return self.filter(merged_into=None).annotate(
            fee=Coalesce("amount", listed),
            paid=sum_of(payments.filter(is_waiver=False)),
            waived=sum_of(payments.filter(is_waiver=True)),
            balance=F("fee") - sum_of(payments),
            has_pending_receipt=Exists(Receipt.objects.pending().filter(charge=OuterRef("pk"))),
        )

    def overdue(self) -> Any:
        """The arrears: charges with a balance whose ``due_on`` has passed."""
        return self.with_balance().filter(in_arrears())


def in_arrears() -> Q:
    day = today()
    return Q(balance__gt=0, schedule__due_on__lt=day, charged_on__lt=day - TIME_TO_PAY)


class Charge(models.Model):
    """One member's dues for one year.

    ``size``: the member's when it was charged; empty if it was not recorded.
    ``amount``: the fee as charged. A row that was created without one follows the schedule.
    ``months``: how many twelfths of the yearly fee that is; empty if the treasurer typed the amount, and 0 if the
    firm turned out not to have been a member.
    ``merged_into``: when two records of a firm are merged, the payments of this charge count for that one.
    ``reminder_stage``: the latest of the three reminder dates for which a reminder was written.
    """

    schedule = models.ForeignKey(FeeSchedule, models.PROTECT, related_name="charges", verbose_name=_("year"))
    firm = models.ForeignKey(Firm, models.PROTECT, related_name="+", verbose_name=_("member"))
    size = models.CharField(_("size"), max_length=6, choices=Firm.Size.choices, blank=True)
    amount = models.BigIntegerField(null=True, editable=False)
    months = models.PositiveSmallIntegerField(null=True, default=MONTHS, db_default=MONTHS, editable=False)
    charged_on = models.DateField(_("charged on"))
    merged_into = models.ForeignKey("self", models.PROTECT, null=True, related_name="+", editable=False)
    reminder_stage = models.PositiveSmallIntegerField(default=0, editable=False)

    objects = ChargeQuerySet.as_manager()

    class Meta:
        verbose_name = _("member’s dues")
        verbose_name_plural = _("dues")
        ordering = ["-schedule__year", "firm__sort_text", "pk"]
        constraints = [once(["schedule", "firm"], "charge_once_a_year")]

    def __str__(self) -> str:
        return f"{self.firm}: {self.schedule}"

    @property
    def key(self) -> str:
        return f"{self.schedule.year}/{self.firm.tracking_code}"

    @property
    def due_on(self) -> dt.date:
        return max(self.schedule.due_on, self.charged_on + TIME_TO_PAY)

    @property
    def has_assumed_size(self) -> bool:
        """Whether the fee is that of the smallest size because none was recorded. A typed fee follows no size."""
        return bool(self.months) and not self.size

    @property
    def has_outdated_size(self) -> bool:
        """Whether the member's record now puts it under another fee."""
        return rated_size(self.size) != rated_size(self.firm.size)


class PaymentQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user: AnyUser) -> PaymentQuerySet:
        """Firms and learners see their own. Others' course fees also need the right to see who is enrolled."""
        if not user.is_authenticated:
            return self.none()
        charges = Charge.objects.visible_to(user).values("pk")
        own_courses = Q(enrolment__firm__in=Firm.objects.of(user).values("pk")) | Q(enrolment__learner__user=user)
        if not user.has_perm("dues.view_payment"):
            return self.filter(Q(charge__in=charges) | Q(charge__merged_into__in=charges) | own_courses)
        return self if user.has_perm("trainings.view_enrolment") else self.filter(Q(enrolment=None) | own_courses)

    def counting(self) -> PaymentQuerySet:
        return self.filter(reversal=None)

    def credited(self) -> PaymentQuerySet:
        """Money that reached an account, from the bank or from the payer's credit."""
        return self.counting().filter(is_waiver=False, amount__gt=0)

    def received(self) -> PaymentQuerySet:
        """Money that came in: no waivers, refunds or credit transfers, and nothing reversed."""
        return self.counting().filter(RECEIVED)

    def with_subject(self) -> PaymentQuerySet:
        """Load each row's ``subject`` and reversal in the same query."""
        charges = [f"charge{via}__{name}" for via in ("", "__merged_into") for name in ("firm", "schedule")]
        people = [f"enrolment{via}__{name}" for via in ("", "__replaced_by") for name in ("firm", "course", "learner")]
        return self.select_related("reversal", *charges, *people)

    def with_self_recorded(self) -> Any:
        """Add ``is_self_recorded``: whoever recorded it represented that member at the time."""
        at_the_time = in_force(OuterRef("recorded_at"), start="joined_at", end="left_at", end_included=False)
        member = Coalesce(OuterRef("charge__merged_into__firm"), OuterRef("charge__firm"))
        own = Representative.objects.filter(at_the_time, firm=member, user=OuterRef("recorded_by"))
        return self.annotate(is_self_recorded=Exists(own))


class Payment(models.Model):
    """Money received, refunded or waived, for a member's dues or a course fee. A mistake is reversed, never edited.

    A refund is validated as typed and stored with a negative amount, so that every sum is net of refunds.
    ``group``: shared by the parts of one sum, which are reversed together. Sums split before 0.6.0 have none.
    ``is_credit_transfer``: money moved between a payer's accounts. The entries of its group add up to 0.
    """

    charge = models.ForeignKey(Charge, models.PROTECT, null=True, blank=True, related_name="payments")
    enrolment = models.ForeignKey(Enrolment, models.PROTECT, null=True, blank=True, related_name="fee_payments")
    is_waiver = models.BooleanField(_("waiver"), default=False)
    is_credit_transfer = models.BooleanField(default=False, db_default=False, editable=False)
    group = models.UUIDField(null=True, blank=True, editable=False)
    amount = amount_field()
    paid_on = models.DateField(_("paid on"))
    reference = NormalisedCharField(_("bank reference"), max_length=60, blank=True)
    reason = NormalisedCharField(_("reason"), max_length=200, blank=True)
    recorded_by = models.ForeignKey(USER, models.PROTECT, related_name="+", verbose_name=_("recorded by"))
    recorded_at = models.DateTimeField(_("recorded at"), default=timezone.now)

    objects = PaymentQuerySet.as_manager()

    class Meta:
        verbose_name = pgettext_lazy("dues", "payment")
        verbose_name_plural = pgettext_lazy("dues", "payments")
        ordering = ["-paid_on", "-pk"]
        indexes = [models.Index(fields=["group"], name="duespayment_group")]
        constraints = [
            always(Q(amount__gte=1) | Q(amount__lte=-1, is_waiver=False), "duespayment_amount_or_refund"),
            always(
                Q(charge__isnull=False, enrolment=None) | Q(charge=None, enrolment__isnull=False),
                "duespayment_for_one_thing",
            ),
            always(Q(is_waiver=False) | ~Q(reason=""), "duespayment_waiver_has_reason"),
        ]

    def __str__(self) -> str:
        return f"{self.subject}: {rial(self.amount)}"

    @property
    def key(self) -> str:
        return str(self.pk)

    @cached_property
    def subject(self) -> Any:
        """The charge or the enrolment that it counts for."""
        if self.enrolment:
            return self.enrolment.replaced_by or self.enrolment
        return self.charge and (self.charge.merged_into or self.charge)

    @property
    def is_anonymous(self) -> bool:
        """Whether its learner or producer was erased. Its reasons may name them, so they are not shown."""
        subject = self.subject
        is_removed = isinstance(subject, Enrolment) and subject.learner.is_removed
        return is_removed or (subject.firm is not None and subject.firm.is_erased)

    @property
    def shown_reason(self) -> str:
        return self.reason if self.reason and not self.is_anonymous else ""

    @property
    def shown_reversal_reason(self) -> str:
        return self.reversal.reason if self.is_reversed and not self.is_anonymous else ""

    @property
    def is_refund(self) -> bool:
        return self.amount < 0 and not self.is_credit_transfer

    @property
    def unsigned_amount(self) -> int:
        return abs(self.amount)

    @property
    def amount_in_words(self) -> str:
        return str(_("%(amount)s rials") % {"amount": spelled_out(self.unsigned_amount)})

    @property
    def is_reversed(self) -> bool:
        return hasattr(self, "reversal")

    @property
    def status(self) -> Any:
        if self.is_reversed:
            return _("Reversed")
        if self.is_credit_transfer:
            return _("Paid from credit") if self.amount > 0 else _("Credit transferred")
        if self.is_refund:
            return _("Refunded")
        return _("Waived") if self.is_waiver else _("Received")


class ReversalQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user: AnyUser) -> ReversalQuerySet:
        return self.filter(payment__in=Payment.objects.visible_to(user))


class Reversal(models.Model):
    """Takes a payment or waiver out of every sum."""

    payment = models.OneToOneField(Payment, models.PROTECT, related_name="reversal")
    reason = NormalisedCharField(_("reason"), max_length=500)
    by = models.ForeignKey(USER, models.PROTECT, related_name="+", verbose_name=_("by"))
    at = models.DateTimeField(_("at"), default=timezone.now)

    objects = ReversalQuerySet.as_manager()

    class Meta:
        verbose_name = _("payment reversal")
        verbose_name_plural = _("payment reversals")
        constraints = [always(~Q(reason=""), "duesreversal_has_reason")]

    def __str__(self) -> str:
        return str(self.payment)


class PublishedPayment(models.Model):
    """What one batch added to the public sums for one payment: its amount, or the negative of it once it is reversed.

    All rows of a batch share ``counted_on``, so the sum over any period consists of whole batches.
    """

    payment = models.ForeignKey(Payment, models.CASCADE, related_name="+")
    amount = models.BigIntegerField()
    counted_on = models.DateField()

    class Meta:
        verbose_name = _("published dues payment")
        verbose_name_plural = _("published dues payments")

    def __str__(self) -> str:
        return f"{self.payment_id} · {self.counted_on}"


class ReceiptQuerySet(models.QuerySet["Receipt"]):
    def visible_to(self, user: AnyUser) -> ReceiptQuerySet:
        return self.filter(charge__in=Charge.objects.visible_to(user))

    def pending(self) -> ReceiptQuerySet:
        return self.filter(state=Receipt.State.PENDING)


class Receipt(models.Model):
    """A bank receipt that a member sent. It counts for nothing until it is confirmed, which gives it a payment."""

    class State(models.TextChoices):
        PENDING = "pending", _("awaiting confirmation")
        CONFIRMED = "confirmed", _("confirmed")
        REJECTED = "rejected", _("rejected")
        WITHDRAWN = "withdrawn", pgettext_lazy("a bank receipt", "withdrawn")

    charge = models.ForeignKey(Charge, models.PROTECT, related_name="receipts", verbose_name=_("dues"))
    amount = amount_field()
    paid_on = models.DateField(_("paid on"))
    reference = NormalisedCharField(_("bank reference"), max_length=60, blank=True)
    file = models.ForeignKey(StoredFile, models.PROTECT, null=True, blank=True, related_name="+")
    state = models.CharField(_("status"), max_length=9, choices=State.choices, default=State.PENDING)
    reason = NormalisedCharField(_("reason"), max_length=200, blank=True)
    payment = models.OneToOneField(Payment, models.PROTECT, null=True, blank=True, related_name="receipt")
    sent_by = models.ForeignKey(USER, models.PROTECT, related_name="+", verbose_name=_("by"))
    sent_at = models.DateTimeField(_("sent at"), default=timezone.now)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = ReceiptQuerySet.as_manager()

    class Meta:
        verbose_name = _("bank receipt")
        verbose_name_plural = _("bank receipts")
        ordering = ["-sent_at", "-pk"]
        constraints = [always(~Q(state="confirmed") | Q(payment__isnull=False), "receipt_confirmed_has_payment")]

    def __str__(self) -> str:
        return f"{self.charge}: {rial(self.amount)}"

    @property
    def key(self) -> str:
        return str(self.pk)
