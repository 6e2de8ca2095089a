"""Adding, replacing and deleting the receipt of a payment that is already recorded."""

from collections.abc import Collection
from contextlib import suppress

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import ProtectedError, QuerySet
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import FormerReceipt, Payment
from actionplans.services.funding import held_all
from actionplans.services.line_payments import payment_parts
from actionplans.services.payments import audit
from core.refusals import require_reason
from filing.made import remove_made
from filing.models import StoredFile
from persian import clock

ADDED = "file added"
REPLACED = "receipt replaced"
DELETED = "wrong upload deleted"


def filter_same_day(payment: Payment) -> QuerySet[Payment]:
    """What the same funder paid on that day. One bank slip may cover several of these."""
    rows: QuerySet[Payment] = Payment.objects.filter(
        paid_on=payment.paid_on, funding__institution=payment.funding.institution_id
    )
    return rows.select_related("funding__plan__year", "funding__institution", "file").order_by("pk")


def list_slip(payment: Payment) -> list[Payment]:
    """The rows that share this payment's receipt, or its parts if it has none."""
    rows = filter_same_day(payment).filter(file=payment.file_id)
    return list(rows if payment.file_id else rows.filter(pk__in=[part.pk for part in payment_parts(payment)]))


def list_companions(payment: Payment) -> list[Payment]:
    """The other payments of that funder and day that could take the same new receipt."""
    rows = filter_same_day(payment).filter(file=None, reversal=None)
    return [] if payment.file_id else list(rows.exclude(pk__in=[part.pk for part in list_slip(payment)]))


def lock_day(payment: Payment) -> Payment:
    """Lock the budget lines of all rows that a slip may cover, and return the payment as it is now."""
    held_all(pk__in=set(filter_same_day(payment).values_list("funding", flat=True)))
    return filter_same_day(payment).get(pk=payment.pk)


def set_file(payments: list[Payment], file: StoredFile | None, *, by: User, event: str, why: str) -> None:
    QuerySet(Payment).filter(pk__in=[payment.pk for payment in payments]).update(file=file)
    audit(payments, {payment.funding for payment in payments}, by=by, old="", new=event, why_of=lambda _payment: why)


def delete_unless_used(file: StoredFile) -> None:
    with suppress(ProtectedError):
        remove_made([file])


@transaction.atomic
def add_receipt(*, payment: Payment, file: StoredFile, by: User, also: Collection[int] = ()) -> None:
    """Give a receipt to every part of a payment, and to those of its ``list_companions()`` with the IDs ``also``.

    Idempotent. Raises ValidationError if it has another receipt.
    """
    payment = lock_day(payment)
    if payment.file and payment.file.sha256 == file.sha256:
        return
    if payment.file:
        raise ValidationError(_("Somebody has just changed this payment’s receipt. Check it and try again."))
    chosen = [payment, *(other for other in list_companions(payment) if other.pk in also)]
    rows = {part for one in chosen for part in list_slip(one)}
    set_file(sorted(rows, key=lambda row: row.pk), file, by=by, event=ADDED, why=file.sha256)


@transaction.atomic
def replace_receipt(
    *, payment: Payment, shown: str, file: StoredFile | None, reason: str, by: User, is_wrong_upload: bool = False
) -> None:
    """Replace the receipt with the hash ``shown`` on every row of its slip. Idempotent. Raises ValidationError.

    A wrong upload is deleted, and needs no ``file`` to take its place.
    """
    payment = lock_day(payment)
    former = payment.file
    present = former.sha256 if former else ""
    wanted = file.sha256 if file else ""
    if former is None or present != shown:
        if present == wanted:
            return
        raise ValidationError(_("Somebody has just changed this payment’s receipt. Check it and try again."))
    reason = require_reason(reason, field="reason")
    if file is None and not is_wrong_upload:
        raise ValidationError({"file": _("Choose a file.")})
    if wanted == present:
        raise ValidationError({"file": _("This file is the present receipt. Choose another one.")})
    rows = list_slip(payment)
    facts = {"file": None if is_wrong_upload else former, "sha256": present, "reason": reason, "by": by}
    FormerReceipt.objects.bulk_create(FormerReceipt(payment=row, at=clock.now(), **facts) for row in rows)
    why = f"{reason} ({present} → {wanted or '—'})"
    set_file(rows, file, by=by, event=DELETED if is_wrong_upload else REPLACED, why=why)
    if is_wrong_upload:
        delete_unless_used(former)


@transaction.atomic
def delete_former_file(*, receipt: FormerReceipt, why: str, by: User) -> None:
    """An earlier receipt turns out to have been a wrong upload. Idempotent."""
    reason = f"{require_reason(why)} ({receipt.sha256})"
    same_day = filter_same_day(lock_day(receipt.payment))
    file = FormerReceipt.objects.get(pk=receipt.pk).file
    if file is None:
        return
    payments = list(same_day.filter(former_receipts__file=file).distinct())
    QuerySet(FormerReceipt).filter(payment__in=payments, file=file).update(file=None)
    audit(payments, {row.funding for row in payments}, by=by, old="", new=DELETED, why_of=lambda _payment: reason)
    delete_unless_used(file)
