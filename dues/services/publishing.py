"""Publishing dues in batches, so that no change of a public sum is what one member paid."""

from collections import Counter, defaultdict
from itertools import groupby
from operator import attrgetter
from typing import Any

from django.db import transaction
from django.db.models import BigIntegerField, Case, F, OuterRef, Q, When
from django.db.models.functions import Coalesce

from dues.models import Charge, FeeSchedule, Payment, PublishedPayment, sum_of
from members.domain.surveys.batching import releasable


@transaction.atomic
def publish_payments() -> None:
    """A scheduled job. Each year has its own batches, and so have sample members, whose amounts would hide nothing."""
    list(FeeSchedule.objects.select_for_update().order_by("pk").values_list("pk"))  # one run at a time
    pending = defaultdict(list)
    for payment in unpublished():
        pending[payment.charge.schedule_id, payment.charge.firm.is_sample].append(payment)
    PublishedPayment.objects.bulk_create(
        PublishedPayment(payment=payment, amount=payment.change, counted_on=batch[-1].paid_on)
        for waiting in pending.values()
        for batch in batches(waiting)
        for payment in batch
    )


def unpublished() -> list[Any]:
    """By date, the entries with their ``change`` to the public sum. A surplus and its refund add nothing."""
    payments: Any = Payment.objects.filter(charge__isnull=False, is_waiver=False).annotate(
        net=Case(When(reversal=None, then="amount"), default=0, output_field=BigIntegerField()),
        published=sum_of(PublishedPayment.objects.filter(payment=OuterRef("pk"))),
        account=Coalesce("charge__merged_into", "charge"),
    )
    differing = Q(pk__in=payments.exclude(net=F("published")).values("account")) | Q(balance__lt=0)
    charges = Charge.objects.with_balance().filter(differing).order_by()
    limits = {pk: max(fee - waived, 0) for pk, fee, waived in charges.values_list("pk", "fee", "waived")}
    rows = list(payments.filter(account__in=limits).select_related("charge__firm").order_by("paid_on", "pk"))
    paid: Counter[int] = Counter()
    changes: Counter[int] = Counter()
    for row in rows:
        before = paid[row.account]
        limit = limits[row.account]
        paid[row.account] += row.net
        row.change = min(paid[row.account], limit) - min(before, limit) - row.published
        changes[row.account] += row.change
    corrected = {row.account for row in rows if row.change and not row.net}
    return [row for row in rows if row.change and (changes[row.account] or row.account in corrected)]


def batches(payments: list[Any]) -> list[list[Any]]:
    """Split payments that are sorted by date, so that a statement of a whole year counts in the right months.

    Those that are left over join the last batch, or wait for the next run.
    """
    found: list[list[Any]] = []
    waiting: list[Any] = []
    for _day, same_day in groupby(payments, key=attrgetter("paid_on")):
        waiting += same_day
        if is_releasable(waiting):
            found.append(waiting)
            waiting = []
    if found and is_releasable(found[-1] + waiting):
        found[-1] += waiting
    return found


def is_releasable(payments: list[Any]) -> bool:
    """A member whose payment was reversed and recorded again moves nothing, and so hides nobody."""
    changes: Counter[int] = Counter()
    for payment in payments:
        changes[payment.account] += payment.change
    return bool(releasable(changes, cells=lambda account: ["paid"] if changes[account] else [], source=int))
