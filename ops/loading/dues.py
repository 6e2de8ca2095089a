"""Removing sample dues. The sample's files hold none: the live demo adds them."""

from uuid import UUID

from django.db.models import Q

from dues.models import Charge, FeeSchedule, Payment, Receipt, Reversal


def remove_sample() -> list[UUID]:
    """Delete sample fees, and whatever sample firms and sample courses were charged. Returns the receipts' files."""
    charges = Charge.objects.filter(Q(schedule__is_sample=True) | Q(firm__is_sample=True))
    payments = Payment.objects.filter(Q(charge__in=charges) | Q(enrolment__course__is_sample=True))
    transfers = list(payments.filter(is_credit_transfer=True).values_list("group", flat=True))
    payments |= Payment.objects.filter(group__in=transfers)
    receipts = Receipt.objects.filter(charge__in=charges)
    files = list(receipts.exclude(file=None).values_list("file", flat=True))
    receipts.delete()
    Reversal.objects.filter(payment__in=payments).erase_sample()
    payments.erase_sample()
    charges.update(merged_into=None)
    charges.delete()
    sample = list(FeeSchedule.objects.filter(is_sample=True).values_list("pk", flat=True))
    FeeSchedule.objects.filter(pk__in=sample).delete()
    FeeSchedule.history.filter(id__in=sample).delete()
    return files
