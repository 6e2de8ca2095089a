"""Bank receipts that members send, and the treasurer's answer."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from dues import notifications
from dues.balances import Account
from dues.models import Charge, Payment, Receipt
from dues.services.payments import check_payment, locked_account, record_payment, required_reason, same_reference
from filing.services import move_row, record_change
from filing.uploads import store_file
from persian import clock
from persian.numbers import rial

State = Receipt.State


def is_same_transfer(one: Receipt | Payment, other: Receipt | Payment) -> bool:
    """The bank reference decides where both have one; otherwise the amount and the date do."""
    if one.reference and other.reference:
        return same_reference(one.reference, other.reference)
    return (one.amount, one.paid_on) == (other.amount, other.paid_on)


def live_receipts(charge: Charge) -> list[Receipt]:
    """Those that wait, and those whose payment still counts."""
    is_live = Q(state=State.PENDING) | Q(state=State.CONFIRMED, payment__reversal=None)
    return list(Receipt.objects.filter(is_live, charge=charge).select_related("file"))


@transaction.atomic
def send_receipt(
    *, charge: Charge, amount: int, paid_on: dt.date, by: Any, reference: str = "", upload: Any = None
) -> Receipt:
    """Raises ValidationError for a receipt that was sent before, or for more than is left to pay."""
    account = locked_account(charge)
    receipt = Receipt(charge=account.subject, amount=amount, paid_on=paid_on, reference=reference, sent_by=by)
    receipt.sent_at = clock.now()
    receipt.clean_fields()
    if not (upload or receipt.reference):
        raise ValidationError({"reference": _("Enter the bank reference or attach the receipt.")})
    earlier = live_receipts(account.subject)
    if any(is_same_transfer(receipt, other) for other in earlier):
        raise ValidationError(_("You have already sent this receipt."))
    check_payment(account, amount=amount, paid_on=paid_on, reference=receipt.reference)
    left = account.balance - sum(other.amount for other in earlier if other.state == State.PENDING)
    if amount > left:
        text = _("Allowing for receipts awaiting confirmation, only %(left)s is left to pay.")
        raise ValidationError({"amount": text % {"left": rial(max(left, 0))}})
    if upload:
        receipt.file = store_file(upload, by=by, is_sample=account.subject.schedule.is_sample)
        if receipt.file.sha256 in {other.file.sha256 for other in earlier if other.file}:
            raise ValidationError(_("You have already sent this receipt."))
    receipt.save(force_insert=True)
    record_change(receipt, by=by, old="", new=receipt.state)
    return receipt


def locked_receipt(receipt: Receipt) -> tuple[Account, Receipt]:
    account = locked_account(receipt.charge)
    receipt = Receipt.objects.get(pk=receipt.pk)
    if receipt.state != State.PENDING:
        raise ValidationError(_("This receipt is already %(state)s.") % {"state": receipt.get_state_display()})
    return account, receipt


def recorded_payment(account: Account, receipt: Receipt) -> Payment | None:
    """The payment that was entered by hand or imported for the same transfer."""
    taken = set(Receipt.objects.filter(payment__in=account.payments).values_list("payment", flat=True))
    free = (one for one in account.counting if not one.is_waiver and one.pk not in taken)
    return next((one for one in free if one.amount == receipt.amount and is_same_transfer(receipt, one)), None)


def obstacle_to_confirming(account: Account, receipt: Receipt) -> str:
    """Why a pending receipt no longer fits its account; empty if it can be confirmed."""
    try:
        check_payment(account, amount=receipt.amount, paid_on=receipt.paid_on, reference=receipt.reference)
    except ValidationError as error:
        return "" if recorded_payment(account, receipt) else " ".join(error.messages)
    return ""


@transaction.atomic
def confirm_receipt(*, receipt: Receipt, by: Any) -> Payment:
    """Record the payment, unless the same transfer is recorded already: then the receipt is attached to that."""
    account, receipt = locked_receipt(receipt)
    payment = recorded_payment(account, receipt) or record_payment(
        subject=account.subject, amount=receipt.amount, paid_on=receipt.paid_on, reference=receipt.reference, by=by
    )
    move_row(receipt, State.CONFIRMED, by=by, payment=payment)
    return payment


@transaction.atomic
def reject_receipt(*, receipt: Receipt, reason: str, by: Any) -> None:
    _account, receipt = locked_receipt(receipt)
    move_row(receipt, State.REJECTED, by=by, reason=required_reason(reason))
    notifications.announce_rejection(receipt)


@transaction.atomic
def withdraw_receipt(*, receipt: Receipt, by: Any) -> None:
    move_row(locked_receipt(receipt)[1], State.WITHDRAWN, by=by)
