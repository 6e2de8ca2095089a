"""Bank receipts that members send, and the treasurer's answer."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from accounts.models import User
from dues import notifications
from dues.domain.balances import Account
from dues.domain.settlement import next_debts, outstanding, payer_accounts
from dues.models import Charge, Payment, Receipt
from dues.services.accounts import lock_payer
from dues.services.duplicates import entry_of, find_recorded
from dues.services.payments import above_debt, check_payment, locked_account, required_reason
from dues.services.surplus import record_transfer
from filing.same_payment import Entry, Ledger, Match, ask_if_separate, similar_text
from filing.services import move_row, record_change
from filing.uploads import store_file
from persian import clock
from persian.numbers import rial

State = Receipt.State


def is_same_transfer(one: Receipt | Payment, other: Receipt | Payment) -> bool:
    """Whether two entries of one member are certainly the same, by the rule of ``filing.same_payment``."""
    first, second = (Entry(row.amount, row.paid_on, row.reference) for row in (one, other))
    match = Ledger([first]).find(second)
    return match is not None and match.is_certain


def live_receipts(charge: Charge) -> list[Receipt]:
    """Those that wait, and those whose payment still counts."""
    is_live = Q(state=State.PENDING) | Q(state=State.CONFIRMED, payment__reversal=None)
    return list(Receipt.objects.filter(is_live, charge=charge).select_related("file"))


@transaction.atomic
def send_receipt(
    *,
    charge: Charge,
    amount: int,
    paid_on: dt.date,
    by: User,
    reference: str = "",
    upload: Any = None,
    is_separate: bool | None = None,
    allows_surplus: bool = False,
) -> Receipt:
    """Raises ValidationError for a receipt that was sent before, or for more than the member owes in all.

    ``is_separate``: False asks about a receipt that resembles an earlier one.
    ``allows_surplus``: the member has confirmed that it transferred more than it owes.
    """
    account = locked_account(charge)
    receipt = Receipt(charge=account.subject, amount=amount, paid_on=paid_on, reference=reference, sent_by=by)
    receipt.sent_at = clock.now()
    receipt.clean_fields()
    if not (upload or receipt.reference):
        raise ValidationError({"reference": _("Enter the bank reference or attach the receipt.")})
    earlier = live_receipts(account.subject)
    if any(is_same_transfer(receipt, other) for other in earlier):
        raise ValidationError(_("You have already sent this receipt."))
    check_payment(account, amount=amount, paid_on=paid_on, allows_surplus=True)
    owed = account.outstanding + sum(next_debts(account.subject, outstanding(payer_accounts(account.subject))).values())
    left = owed - sum(other.amount for other in Receipt.objects.pending().filter(charge__firm=account.subject.firm_id))
    if amount > left and not allows_surplus:
        text = _("Allowing for receipts awaiting confirmation, only %(left)s is left to pay.")
        text = above_debt(owed) if amount > owed else text % {"left": rial(max(left, 0))}
        raise ValidationError({"amount": ValidationError(text, code="surplus")})
    if upload:
        receipt.file = store_file(upload, by=by, is_sample=account.subject.schedule.is_sample)
        if receipt.file.sha256 in {other.file.sha256 for other in earlier if other.file}:
            raise ValidationError(_("You have already sent this receipt."))
    if is_separate is False:
        sent = Ledger(entry_of(other, account.subject) for other in earlier)
        ask_if_separate(sent.find(entry_of(receipt, account.subject)))
    receipt.save(force_insert=True)
    record_change(receipt, by=by, old="", new=receipt.state)
    return receipt


def locked_receipt(receipt: Receipt) -> tuple[Account, Receipt]:
    account = locked_account(receipt.charge)
    receipt = Receipt.objects.get(pk=receipt.pk)
    if receipt.state != State.PENDING:
        raise ValidationError(_("This receipt is already %(state)s.") % {"state": receipt.get_state_display()})
    return account, receipt


def free_payment(match: Match | None) -> Payment | None:
    """The payment of a match to which a receipt can be attached: one that has no receipt yet, dues first."""
    rows = sorted((part.row for part in match.parts), key=lambda row: not row.charge_id) if match else []
    taken = set(Receipt.objects.filter(payment__in=rows).values_list("payment", flat=True))
    groups = {row.group for row in rows if row.group and row.pk in taken}
    return next((row for row in rows if row.pk not in taken and row.group not in groups), None)


def recorded_payment(account: Account, receipt: Receipt) -> Payment | None:
    """The payment that was entered by hand or imported for what is certainly the same transfer."""
    match = find_recorded(account, receipt)
    return free_payment(match) if match and match.is_certain else None


def question_about(account: Account, receipt: Receipt) -> tuple[str, Payment | None]:
    """The near match that the treasurer must decide, or '', and the payment to which the receipt could be attached."""
    match = find_recorded(account, receipt)
    payment = free_payment(match)
    return "" if match is None or (match.is_certain and payment) else similar_text(match), payment


def obstacle_to_confirming(account: Account, receipt: Receipt) -> str:
    """Why a pending receipt no longer fits its account; empty if it can be confirmed."""
    try:
        check_payment(account, amount=receipt.amount, paid_on=receipt.paid_on)
    except ValidationError as error:
        return "" if recorded_payment(account, receipt) else " ".join(error.messages)
    return ""


@transaction.atomic
def confirm_receipt(*, receipt: Receipt, by: User, is_separate: bool | None = None, split: str = "") -> Payment:
    """Record the payment, unless the same transfer is recorded already: then the receipt is attached to that.

    ``is_separate`` is the answer about a near match. Raises ValidationError if one is needed, or no longer fits.
    ``split``: as for ``record_transfer()``.
    """
    if split:
        lock_payer(receipt.charge)
    account, receipt = locked_receipt(receipt)
    question, payment = question_about(account, receipt)
    if question and is_separate is None:
        raise ValidationError(f"{question} {_('Is this receipt for the same payment?')}")
    if is_separate is False and payment is None:
        raise ValidationError(_("There is no longer a payment to attach this receipt to."))
    if payment is None or (question and is_separate):
        facts = {name: getattr(receipt, name) for name in ("amount", "paid_on", "reference")}
        payment = record_transfer(subject=account.subject, **facts, by=by, is_separate=True, split=split)[0]
    move_row(receipt, State.CONFIRMED, by=by, payment=payment)
    return payment


@transaction.atomic
def reject_receipt(*, receipt: Receipt, reason: str, by: User) -> None:
    _account, receipt = locked_receipt(receipt)
    move_row(receipt, State.REJECTED, by=by, reason=required_reason(reason))
    notifications.announce_rejection(receipt)


@transaction.atomic
def withdraw_receipt(*, receipt: Receipt, by: User) -> None:
    move_row(locked_receipt(receipt)[1], State.WITHDRAWN, by=by)


def check_reopening(receipt: Receipt) -> None:
    if receipt.state not in (State.REJECTED, State.CONFIRMED):
        raise ValidationError(_("This receipt is already %(state)s.") % {"state": receipt.get_state_display()})
    if any(other != receipt and is_same_transfer(receipt, other) for other in live_receipts(receipt.charge)):
        raise ValidationError(_("The member has sent this receipt again. Use the newer one."))


@transaction.atomic
def reopen_receipt(*, receipt: Receipt, why: str, by: User) -> None:
    """Undo a rejection or a confirmation. A payment stays until it is reversed, and is never recorded twice."""
    locked_account(receipt.charge)
    receipt = Receipt.objects.get(pk=receipt.pk)
    check_reopening(receipt)
    move_row(receipt, State.PENDING, by=by, why=required_reason(why), reason="", payment=None)
    notifications.announce_reopening(receipt)
