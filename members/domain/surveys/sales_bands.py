"""The sales bands of the annual survey. A band's key states its limits, so a stored answer keeps its meaning."""

import re
from collections.abc import Iterable
from itertools import pairwise

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from core.choice_lists import ChoiceList, Entry
from persian.numbers import number

MILLION = 10**6
BILLION = 10**9
MAX_LIMITS = 12
MAX_RIALS = 10**15
Limits = tuple[int, int | None]  # in rials; the highest band has no upper limit
BUILT_IN: dict[str, Limits] = {
    "under_1": (0, BILLION),
    "1_to_10": (BILLION, 10 * BILLION),
    "10_to_50": (10 * BILLION, 50 * BILLION),
    "50_to_200": (50 * BILLION, 200 * BILLION),
    "over_200": (200 * BILLION, None),
}
KEY = re.compile(r"(?:under|(?P<lower>[0-9]+)m_to|(?P<is_open>over))_(?P<last>[0-9]+)m")


def key_of(lower: int, upper: int | None) -> str:
    """The built-in key for these limits, else one such as ``100m_to_500m``."""
    if key := next((key for key, limits in BUILT_IN.items() if limits == (lower, upper)), None):
        return key
    if upper is None:
        return f"over_{lower // MILLION}m"
    return f"{lower // MILLION}m_to_{upper // MILLION}m" if lower else f"under_{upper // MILLION}m"


def limits_of(key: str) -> Limits:
    """An unknown key has no limits."""
    match = KEY.fullmatch(key or "")
    if match is None:
        return BUILT_IN.get(key, (0, None))
    last = int(match["last"]) * MILLION
    return (last, None) if match["is_open"] else (int(match["lower"] or 0) * MILLION, last)


def amount(rials: int) -> str:
    if rials % BILLION:
        return _("%(count)s million") % {"count": number(rials // MILLION)}
    return _("%(count)s billion") % {"count": number(rials // BILLION)}


def describe(key: str) -> str:
    lower, upper = limits_of(key)
    if upper is None:
        return _("over %(amount)s rials") % {"amount": amount(lower)}
    if not lower:
        return _("under %(amount)s rials") % {"amount": amount(upper)}
    return _("%(lower)s to %(upper)s rials") % {"lower": amount(lower), "upper": amount(upper)}


def entries_for(limits: Iterable[int]) -> list[Entry]:
    """The bands that these amounts in rials divide sales into. Raises ValidationError."""
    ordered = sorted(set(limits))
    if not 1 <= len(ordered) <= MAX_LIMITS:
        raise ValidationError(_("Enter between 1 and %(most)s amounts.") % {"most": number(MAX_LIMITS)})
    if any(limit % MILLION or not 0 < limit < MAX_RIALS for limit in ordered):
        raise ValidationError(_("Each amount must be a whole number of millions of rials, with at most 15 digits."))
    return [Entry(key_of(lower or 0, upper)) for lower, upper in pairwise([0, *ordered, None])]


def current_limits(bands: ChoiceList) -> list[int]:
    uppers = (limits_of(entry.key)[1] for entry in bands.entries() if entry.is_offered)
    return sorted(upper for upper in uppers if upper)
