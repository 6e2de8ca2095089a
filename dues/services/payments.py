"""Recording, waiving and reversing payments."""

import datetime as dt
from collections.abc import Collection
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.domain.colleagues import staff_with
from accounts.models import User
from core.refusals import require_reason
from dues import notifications
from dues.domain.balances import Account, Subject, account_of
from dues.models import Charge, Payment, Reversal
from dues.services.accounts import account_ids, by_account, lock_accounts
from dues.services.duplicates import find_recorded
from filing.same_payment import ask_if_separate, reference_key
from filing.services import record_change, record_changes
from members.domain.recipients import represents
from members.models import Representative
from persian import clock
from persian.jalali import format_day, today
from persian.numbers import rial
from persian.text import normalise

IN_ADVANCE = dt.timedelta(days=90)  # an earlier date is most likely a mistyped year


def locked_account(subject: Subject) -> Account:
    """The account as it is now, locked until the transaction ends."""
    row: Any = type(subject).objects.select_for_update().order_by().get(pk=subject.pk)
    successor = row.merged_into if isinstance(row, Charge) else row.replaced_by
    return locked_account(successor) if successor else account_of(row)


def same_reference(one: str, other: str) -> bool:
    return reference_key(one) == reference_key(other) != ""


def earliest_payment_day(subject: Subject) -> dt.date:
    """An enrolment may be entered long after its course."""
    if isinstance(subject, Charge):
        return subject.schedule.starts_on - IN_ADVANCE
    enrolled_on = timezone.localdate(subject.enrolled_at)
    return min(enrolled_on, subject.course.starts_on or enrolled_on) - IN_ADVANCE


def above_debt(owed: int) -> str:
    if not owed:
        return _("Nothing is owed.")
    return _("This is more than the balance of %(balance)s.") % {"balance": rial(owed)}


def above_balance(account: Account) -> str:
    """Names the year of dues, because the member may owe for others."""
    text = above_debt(account.payable)
    return f"{account.subject.schedule}: {text}" if isinstance(account.subject, Charge) else text


def check_payment(
    account: Account, *, amount: int, paid_on: dt.date, reference: str = "", allows_surplus: bool = False
) -> None:
    """Raises ValidationError, by field, for a payment that this account cannot take."""
    errors = {}
    if paid_on > today():
        errors["paid_on"] = _("The date is in the future. Record the payment after it has been made.")
    elif paid_on < (earliest := earliest_payment_day(account.subject)):
        errors["paid_on"] = _("Check the date. It cannot be before %(day)s.") % {"day": format_day(earliest)}
    if not account.is_recorded:
        errors["amount"] = _("This course’s fees are not recorded in the portal.")
    elif amount > account.payable and not allows_surplus:
        errors["amount"] = above_balance(account)
    if any(same_reference(reference, payment.reference) for payment in account.received):
        errors["reference"] = _("A payment with this bank reference is already recorded.")
    if errors:
        raise ValidationError(errors)


def add_payment(
    subject: Subject, *, by: User, is_separate: bool | None = None, allows_surplus: bool = False, **facts: Any
) -> Payment:
    account = locked_account(subject)
    link = {"charge" if isinstance(subject, Charge) else "enrolment": account.subject}
    payment = Payment(**link, **facts, recorded_by=by, recorded_at=clock.now())
    payment.clean_fields()
    reference = payment.reference if is_separate is None else ""
    check_payment(
        account, amount=payment.amount, paid_on=payment.paid_on, reference=reference, allows_surplus=allows_surplus
    )
    if is_separate is False:
        ask_if_separate(find_recorded(account, payment))
    payment.save(force_insert=True)
    record_change(payment, by=by, old="", new="recorded")
    notifications.announce_payments([payment])
    return payment


@transaction.atomic
def record_payment(
    *, subject: Subject, amount: int, paid_on: dt.date, by: User, reference: str = "", is_separate: bool | None = None
) -> Payment:
    """Record money received, in part or in whole. Raises ValidationError for more than the balance.

    ``is_separate``: False asks about a payment that resembles a recorded one, and True is the answer. None is for
    callers that cannot ask: then a reference that the account already has is refused.
    """
    return add_payment(subject, amount=amount, paid_on=paid_on, reference=reference, by=by, is_separate=is_separate)


def required_reason(text: str) -> str:
    """The ledger's reasons have one line."""
    return require_reason(normalise(text, one_line=True), field="reason")


def may_waive(subject: Subject, user: User) -> bool:
    """A member's own representative may waive its dues only if nobody else manages dues.

    A treasurer is usually a member too. Payments can be checked against the bank's statement; waivers cannot.
    """
    if not (isinstance(subject, Charge) and represents(user, subject.firm_id)):
        return True
    colleagues = Representative.objects.current().filter(firm=subject.firm_id).values("user")
    managers = staff_with("dues.add_payment")
    return not managers.exclude(pk__in=colleagues).exists()


@transaction.atomic
def waive(*, subject: Subject, amount: int, reason: str, by: User) -> Payment:
    """Reduce the balance without a payment."""
    account = locked_account(subject)
    if not account.waivable:
        raise ValidationError({"amount": _("Nothing is owed.")})
    if not may_waive(account.subject, by):
        raise ValidationError(_("You represent this member, so someone else must waive its dues."))
    if amount > account.waivable:
        raise ValidationError({"amount": _("At most %(amount)s can be waived.") % {"amount": rial(account.waivable)}})
    why = required_reason(reason)
    return add_payment(subject, is_waiver=True, amount=amount, paid_on=today(), reason=why, by=by, allows_surplus=True)


def obstacle_to_reversing(account: Account, payments: list[Payment]) -> str:
    """Why these entries of the account cannot be reversed together; empty if they can."""
    if sum(payment.amount for payment in payments if not payment.is_waiver) <= account.paid:
        return ""
    if account.transferred:
        return _("Some of this money has been used as credit. Reverse that transfer first.")
    return _("Some of this money has been refunded. Reverse the refund first.")


@transaction.atomic
def reverse_payments(*, ids: Collection[int], reason: str, by: User) -> None:
    """Reverse these entries and the other parts of their sums, all or none. Reversed ones are left alone."""
    reason = required_reason(reason)[:500]
    now = clock.now()
    groups = Payment.objects.filter(pk__in=ids).exclude(group=None).values("group")
    ids = {*ids, *Payment.objects.filter(group__in=groups).values_list("pk", flat=True)}
    lock_accounts(*account_ids(ids))
    entries = []
    for account, payments in by_account(ids):
        if obstacle := obstacle_to_reversing(account, payments):
            raise ValidationError(obstacle)
        entries += payments
    Reversal.objects.bulk_create(Reversal(payment=entry, reason=reason, by=by, at=now) for entry in entries)
    record_changes(entries, by=by, old="recorded", new="reversed")
    notifications.announce_reversals(entries, reason)


def reverse_payment(*, payment: Payment, reason: str, by: User) -> Reversal:
    """Take an entry, with all parts of its sum, out of the balances. A repeated call returns the first reversal."""
    reverse_payments(ids=[payment.pk], reason=reason, by=by)
    payment.reversal = Reversal.objects.get(payment=payment)
    return payment.reversal
