"""What the portal counts from dues, for indicators and for two handover criteria."""

from typing import Any

from django.db.models import BigIntegerField, Case, Count, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce, NullIf
from django.db.models.lookups import GreaterThanOrEqual
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.measures import Measure
from dues.balances import FEWEST_PAYERS
from dues.models import Payment

MEMBERS = Count(Coalesce("charge__merged_into__firm", "charge__firm"), distinct=True)


def as_one_group(**conditions: Any) -> Any:
    money = Payment.objects.counting().filter(charge__isnull=False, is_waiver=False, **conditions)
    return money.order_by().annotate(group=Value(1)).values("group")


def paying_members(first: Any, last: Any) -> Any:
    """Members who had paid some of the dues of a year that overlaps the period. NULL where dues are not used."""
    paid = as_one_group(charge__schedule__starts_on__lte=last, charge__schedule__ends_on__gte=first, paid_on__lte=last)
    return paid.annotate(count=NullIf(MEMBERS, 0)).values("count")


def income(first: Any, last: Any) -> Any:
    """Rials received in the period. NULL if they come from too few members to be shown."""
    total = Case(When(GreaterThanOrEqual(MEMBERS, FEWEST_PAYERS), then=Sum("amount")), output_field=BigIntegerField())
    return as_one_group(paid_on__gte=first, paid_on__lte=last).annotate(count=total).values("count")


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
    ),
    Measure(
        "dues-income",
        gettext_lazy("Dues received, in rials"),
        lambda _plan, first, last: Subquery(income(first, last)),
        lambda _plan, first, last: total_only(income(first, last)),
        is_general=True,
    ),
)
