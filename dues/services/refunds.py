"""Paying money back, or deciding to retain it."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from dues import notifications
from dues.domain.balances import Account, Subject
from dues.models import Charge, Payment
from dues.services.payments import locked_account, required_reason, same_reference
from filing.services import record_change
from persian import clock
from persian.jalali import format_day, today
from persian.numbers import rial
from trainings.models import Enrolment


def check_refund(account: Account, *, amount: int, paid_on: dt.date, reference: str) -> None:
    if not account.credit:
        raise ValidationError({"amount": _("No refund is due.")})
    errors = {}
    if amount > account.credit:
        errors["amount"] = _("This is more than the refund due of %(amount)s.") % {"amount": rial(account.credit)}
    if paid_on > today():
        errors["paid_on"] = _("The date is in the future. Record the payment after it has been made.")
    elif paid_on < (earliest := min(payment.paid_on for payment in account.credited)):
        errors["paid_on"] = _("Check the date. It cannot be before %(day)s.") % {"day": format_day(earliest)}
    alike = (one for one in account.counting if (one.amount, one.paid_on) == (-amount, paid_on))
    if any(same_reference(reference, one.reference) for one in alike):
        errors["reference"] = _("This refund is already recorded.")
    if errors:
        raise ValidationError(errors)


@transaction.atomic
def record_refund(*, subject: Subject, amount: int, paid_on: dt.date, by: User, reference: str = "") -> Payment:
    """Record money paid back; ``amount`` is positive. Raises ValidationError for more than is due."""
    account = locked_account(subject)
    link = {"charge" if isinstance(subject, Charge) else "enrolment": account.subject}
    refund = Payment(**link, amount=amount, paid_on=paid_on, reference=reference, recorded_by=by)
    refund.clean_fields()
    check_refund(account, amount=amount, paid_on=paid_on, reference=refund.reference)
    refund.amount = -amount
    refund.recorded_at = clock.now()
    refund.save(force_insert=True)
    record_change(refund, by=by, old="", new="recorded")
    notifications.announce_payments([refund])
    return refund


@transaction.atomic
def retain_fee(*, enrolment: Enrolment, amount: int, reason: str, by: User) -> None:
    """Set how much of a course fee is not refunded, as after a late withdrawal. 0 makes all of it due again."""
    account = locked_account(enrolment)
    why = required_reason(reason)
    if not account.is_called_off:
        raise ValidationError(_("A fee can be retained only after a withdrawal or a cancellation."))
    if not 0 <= amount <= account.paid:
        raise ValidationError({"amount": _("Only %(amount)s has been paid.") % {"amount": rial(account.paid)}})
    if Enrolment.objects.filter(pk=account.subject.pk).exclude(retained_fee=amount).update(retained_fee=amount):
        record_change(account.subject, by=by, old="", new="fee recalculated", why=why)
