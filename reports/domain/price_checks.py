"""Price indices that do not fit their neighbours: a question in the form, and a record to review."""

from collections.abc import Iterator
from decimal import Decimal

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from filing.data_checks import DataCheck, Finding
from persian.jalali import year_name
from persian.numbers import number
from reports.domain.prices import Prices
from reports.models import PriceIndex


def stored_levels() -> dict[int, Decimal]:
    return dict(PriceIndex.objects.values_list("year__year", "value"))


def break_question(levels: dict[int, Decimal], first: int, last: int) -> str:
    text = _("The price index goes from %(old)s in %(first)s to %(new)s in %(last)s. Are both on the same base?")
    years = {"first": year_name(first), "last": year_name(last)}
    return text % (years | {"old": number(levels[first]), "new": number(levels[last])})


def series_breaks() -> Iterator[Finding]:
    levels = stored_levels()
    url = reverse("admin:reports_overview")
    for first, last in Prices(levels).breaks():
        key = f"{first}:{levels[first]}/{last}:{levels[last]}"
        yield Finding(key, break_question(levels, first, last), url, _("Check the price indices"))


PRICE_BREAKS = DataCheck(
    "price-breaks", gettext_lazy("Price indices that are out of line"), "reports.change_priceindex", series_breaks
)
