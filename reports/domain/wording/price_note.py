"""What a comparison of money across years says about its prices."""

from django.utils.translation import gettext as _

from persian.jalali import year_name
from reports.domain.prices import Prices
from reports.domain.wording.words import Words
from reports.models import PriceIndex


def price_note(indices: dict[int, PriceIndex | None]) -> str:
    """``indices`` has a key for each compared year."""
    if len(indices) < 2:
        return _("Amounts are at current prices.")
    base = Prices({year: index.value for year, index in indices.items() if index}).base
    missing = Words().listed([year_name(year) for year, index in sorted(indices.items()) if index is None] or [""])
    if base is None:
        text = _("No price index has been entered for %(years)s, so amounts are not adjusted for inflation.")
        return text % {"years": missing}
    found = [_("Constant prices are those of %(year)s.") % {"year": year_name(base)}]
    if any(index.is_sample for index in indices.values() if index):
        found.append(_("The price index is sample data."))
    if missing:
        found.append(_("No price index has been entered for %(years)s.") % {"years": missing})
    return " ".join(found)
