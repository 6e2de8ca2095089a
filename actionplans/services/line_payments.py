"""Paying a whole budget line, which has one ``Funding`` row for each decision that added to it."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.domain.budget.budget_lines import approved_rows
from actionplans.models import Funding, Payment
from actionplans.services.funding import end_funding, resume_funding, reverse_payment
from actionplans.services.payments import check_without_balance, lock_line, record_payments
from filing.models import ImportBatch, StoredFile
from persian.numbers import rial

PAYMENTS_IMPORT = "payments"


@transaction.atomic
def pay_line(
    *, funding: Funding, amount: int, paid_on: dt.date, by: User, note: str = "", file: StoredFile | None = None
) -> list[Payment]:
    """Spread a payment, oldest first, over the line's rows that were not stopped by its date.

    Every part gets the note and the file. Raises ValidationError keyed by field.
    """
    rows = lock_line(funding)
    balances = {row.pk: row.left() for row in rows}
    unpaid = [row for row in rows if balances[row.pk] > 0]
    payable = [row for row in unpaid if row.is_payable_on(paid_on)]
    if not payable:  # the model says why: not approved, stopped or paid in full
        Payment(funding=(unpaid or rows)[0], amount=amount, paid_on=paid_on).clean()
    oldest = next(row for row in rows if row.is_payable_on(paid_on))
    check_without_balance(Payment(funding=oldest, amount=amount, paid_on=paid_on))
    parts = []
    rest = amount
    for row in payable:
        if rest:
            share = min(rest, balances[row.pk])
            parts.append(Payment(funding=row, amount=share, paid_on=paid_on, note=note, file=file))
            rest -= share
    if rest:
        text = _("This exceeds the remaining approved amount. Remaining: %(left)s.")
        raise ValidationError({"amount": text % {"left": rial(amount - rest)}})
    record_payments(payments=parts, balances=balances, by=by)
    return parts


def payment_parts(payment: Payment) -> list[Payment]:
    """The unreversed parts that ``pay_line`` recorded with this one, or else the payment alone.

    Parts share the time of their recording. So do the rows of an import, which are separate payments.
    """
    same = {name: getattr(payment, name) for name in ("recorded_at", "paid_on", "note")}
    rows = Payment.objects.counting().filter(funding__in=approved_rows(payment.funding), **same)
    parts = list(rows.order_by("pk"))
    imports = ImportBatch.objects.filter(kind=PAYMENTS_IMPORT).values_list("created", flat=True)
    is_spread = payment in parts and 1 < len(parts) == len({part.funding_id for part in parts})
    return parts if is_spread and not any(payment.pk in created for created in imports) else [payment]


@transaction.atomic
def reverse_whole_payment(*, payment: Payment, reason: str, by: User) -> None:
    lock_line(payment.funding)
    for part in payment_parts(payment):
        reverse_payment(payment=part, reason=reason, by=by)


@transaction.atomic
def end_line(*, funding: Funding, reason: str, by: User, ended_on: dt.date | None = None) -> None:
    """Stop payments on every row that has something left. With none, ``end_funding`` refuses."""
    rows = [row for row in lock_line(funding) if row.ended_on is None and row.left() > 0]
    for row in rows or [funding]:
        end_funding(funding=row, reason=reason, by=by, ended_on=ended_on)


@transaction.atomic
def resume_line(*, funding: Funding, reason: str, by: User) -> None:
    """Resume payments on every stopped row. With none, ``resume_funding`` refuses."""
    for row in [row for row in lock_line(funding) if row.ended_on] or [funding]:
        resume_funding(funding=row, reason=reason, by=by)
