"""What the portal counts from dues, for indicators and for two handover criteria."""

from typing import Any

from django.db.models import BigIntegerField, Case, Count, F, Q, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce, NullIf
from django.db.models.lookups import GreaterThan
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.registries.measures import Measure
from dues.domain.balances import rounded_sum
from dues.models import Charge, Payment, PublishedPayment

ACCOUNT = Coalesce("charge__merged_into", "charge")
MEMBERS = Count(Coalesce("charge__merged_into__firm", "charge__firm"), distinct=True)


def as_one_group(rows: Any, count: Any) -> Any:
    return rows.order_by().annotate(every=Value(1)).values("every").annotate(count=count).values("count")


def paying_members(first: Any, last: Any) -> Any:
    """Members who had paid some of the dues of a year that overlaps the period, unless all of it is or was refundable.

    NULL where dues are not used.
    """
    overlaps = Q(charge__schedule__starts_on__lte=last, charge__schedule__ends_on__gte=first)
    paid: Any = Payment.objects.credited().filter(overlaps, paid_on__lte=last)
    paying = Charge.objects.with_balance().filter(paid__gt=0, fee__gt=F("waived")).values("pk")
    return as_one_group(paid.alias(account=ACCOUNT).filter(account__in=paying), NullIf(MEMBERS, 0))


def income(first: Any, last: Any) -> Any:
    """Rials received in the period, less refunds, in whole published batches and rounded. NULL if there are none."""
    published = PublishedPayment.objects.filter(counted_on__gte=first, counted_on__lte=last)
    total = Case(When(GreaterThan(Sum("amount"), 0), then=rounded_sum()), output_field=BigIntegerField())
    return as_one_group(published, total)


def total_only(rows: Any) -> tuple[list[str], list[list[Any]]]:
    """A breakdown becomes public evidence, so it names no member."""
    return [_("Total")], [[row["count"]] for row in rows if row["count"] is not None]


MEASURES = (
    Measure(
        "paying-members",
        gettext_lazy("Members who pay dues"),
        lambda _plan, first, last: Subquery(paying_members(first, last)),
        lambda _plan, first, last: total_only(paying_members(first, last)),
        is_general=True,
        module="dues",
    ),
    Measure(
        "dues-income",
        gettext_lazy("Dues received, in rials"),
        lambda _plan, first, last: Subquery(income(first, last)),
        lambda _plan, first, last: total_only(income(first, last)),
        is_general=True,
        module="dues",
    ),
)
