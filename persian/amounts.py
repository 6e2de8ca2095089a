"""Parsers for typed numbers, integers, percentages and amounts in rials.

Each returns None for empty input and raises ValidationError for ambiguous input. «۱٬۲۰۰» and ``1.200.000`` are grouped
thousands. So are ``1.200`` as a count and ``250.000`` as rials; elsewhere these are ambiguous, like ``1,5``.
"""

import re
from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from persian.numbers import number
from persian.text import plain

MOST_SIGNS = 40  # longer input is implausible and slow to parse
LONGEST_AMOUNT = 200  # characters of an amount in several parts, with their scales
DECIMALS = r"(?:[.٫/](?P<part>\d+))?"
# Thousands use one separator and groups of exactly three, so that «۱٬۵» is not 15. A point or slash can also start
# decimals, so it separates thousands only if it occurs twice.
FORMS = [
    re.compile(rf"(?P<sign>[-+]?)(?P<whole>\d+){DECIMALS}", re.ASCII),
    re.compile(rf"(?P<sign>[-+]?)(?P<whole>\d{{1,3}}([٬،,'’ ])\d{{3}}(?:\3\d{{3}})*){DECIMALS}", re.ASCII),
    re.compile(r"(?P<sign>[-+]?)(?P<whole>\d{1,3}(?:\.\d{3}){2,})(?:[,٫](?P<part>\d+))?", re.ASCII),
    re.compile(r"(?P<sign>[-+]?)(?P<whole>\d{1,3}\.\d{3})[,٫](?P<part>\d+)", re.ASCII),
    re.compile(r"(?P<sign>[-+]?)(?P<whole>\d{1,3}(?:/\d{3}){2,})(?:[.٫](?P<part>\d+))?", re.ASCII),
]
ONE_POINT = re.compile(r"([-+]?[1-9]\d{0,2})[./](\d{3})", re.ASCII)  # thousands, or three decimals
PERCENT = re.compile(r"\s*(?:%|٪|درصد|percent)\s*", re.IGNORECASE)
RIALS = re.compile(r"\s*(?:ریال|﷼|rials?|irr)\s*", re.IGNORECASE)
TOMANS = re.compile(r"\s*(?:تومان|تومن|tomans?)\s*", re.IGNORECASE)
SCALES = {"هزار": 10**3, "میلیون": 10**6, "میلیارد": 10**9, "thousand": 10**3, "million": 10**6, "billion": 10**9}
SCALE = re.compile(rf"\s*({'|'.join(SCALES)})\Z", re.IGNORECASE)
AND = re.compile(r"\s+(?:و|and)\s+", re.IGNORECASE)
PRICE_END = re.compile(r"\s*/\s*[-–=]+\Z")  # the closing mark of a price: «۱٬۲۰۰/-»
PEOPLE = re.compile(r"\s*(?:نفر|people|persons?)\s*", re.IGNORECASE)
COUNTED_IN = re.compile(
    rf"(?P<scale>{'|'.join(SCALES)})?\s*(?P<unit>ریال|﷼|تومان|تومن|rials?|irr|tomans?)", re.IGNORECASE
)

NOT_A_NUMBER = _("Enter a number with up to two decimal places.")
UNCLEAR = _("This could mean %(one)s or %(other)s. Enter the one you mean.")
NOT_WHOLE = _("Enter a whole number.")
NOT_RIALS = _("Enter whole rials in digits, such as 1,500,000.")


def read_number(text: object, *, places: int = 2, refusal: Any = NOT_A_NUMBER) -> Decimal | None:
    """``۱٬۲۰۰٫۵`` → 1200.5. Rejects exponents, NaN and infinity, which people do not type."""
    typed = plain("" if text is None else str(text)).replace("−", "-")
    if not typed:
        return None
    if ONE_POINT.fullmatch(typed) and places < 3:
        raise unclear(typed)
    found = next(filter(None, (form.fullmatch(typed) for form in FORMS)), None) if len(typed) <= MOST_SIGNS else None
    if found is None or len(found["part"] or "") > places:
        raise ValidationError(refusal, code="invalid")
    whole = re.sub(r"\D", "", found["whole"])
    return Decimal(f"{found['sign']}{whole}.{found['part'] or 0}") if found["part"] else Decimal(found["sign"] + whole)


def read_whole(text: object, *, refusal: Any = NOT_WHOLE) -> int | None:
    """``۱٬۲۰۰``, ``1.200`` → 1200; ``12.0``, as programs write it, → 12; «۱۲ نفر» → 12."""
    typed = without(PEOPLE, text)
    if (found := ONE_POINT.fullmatch(typed)) and found[2] != "000":
        typed = found[1] + found[2]
    value = read_number(typed, refusal=refusal)
    if value is not None and value != int(value):
        raise ValidationError(refusal, code="invalid")
    return None if value is None else int(value)


def read_percent(text: object, *, places: int = 2, refusal: Any = NOT_A_NUMBER) -> Decimal | None:
    """«۱۲٫۵ درصد» → 12.5. Three digits after a point are decimals: nobody means thousands of percent."""
    typed = without(PERCENT, text)
    if ONE_POINT.fullmatch(typed) and places < 3:
        raise ValidationError(refusal, code="invalid")
    return read_number(typed, places=places, refusal=refusal)


def read_rials(text: object, *, refusal: Any = NOT_RIALS, converts_tomans: bool = False) -> int | None:
    """«۱٬۵۰۰٬۰۰۰ ریال», «۱ میلیون و ۵۰۰ هزار» → 1500000. Tomans are rejected, showing their amount in rials.

    ``converts_tomans`` is for a search, where nothing is stored.
    """
    typed = PRICE_END.sub("", without(RIALS, text))
    if len(typed) > LONGEST_AMOUNT:
        raise ValidationError(refusal, code="invalid")
    in_rials = PRICE_END.sub("", without(TOMANS, typed))
    parts = [read_scaled(part, refusal) for part in AND.split(in_rials)]
    factors = [factor for _amount, factor in parts]
    amount = sum(amount for amount, _factor in parts)
    if amount != int(amount) or factors != sorted(set(factors), reverse=True):
        raise ValidationError(refusal, code="invalid")
    is_in_tomans = in_rials != typed
    if is_in_tomans and converts_tomans:
        return int(amount * 10)
    if is_in_tomans:
        words = _("Enter the amount in rials. This amount in tomans equals %(amount)s rials.")
        raise ValidationError(words, code="invalid", params={"amount": number(amount * 10)})
    return int(amount) if in_rials else None


def read_scaled(text: str, refusal: Any) -> tuple[Decimal, int]:
    """Parse «۱٫۵ میلیون» into the amount and its scale factor."""
    scale = SCALE.search(text)
    typed = SCALE.sub("", text)
    if found := ONE_POINT.fullmatch(typed):
        if scale or found[2] != "000":  # 1.500 may mean 1.5 million
            raise unclear(typed)
        typed = found[1] + found[2]
    factor = SCALES[fold_case(scale[1])] if scale else 1
    value = read_number(typed, places=9 if scale else 0, refusal=refusal)
    if value is None and text:
        raise ValidationError(refusal, code="invalid")
    return (value or Decimal(0)) * factor, factor


def fold_case(word: str) -> str:
    """The English spelling of a word that a case-insensitive pattern matched: that takes ı and İ for i, and ſ for s."""
    return word.replace("ı", "i").replace("İ", "i").casefold()


def unclear(typed: str) -> ValidationError:
    """The error for an ambiguous number such as ``1.200``."""
    whole, part = re.split("[./]", typed)
    numbers = {"one": number(Decimal(whole + part)), "other": number(Decimal(f"{whole}.{part}"))}
    return ValidationError(UNCLEAR, code="invalid", params=numbers)


def head_factor(head: str) -> int:
    """Rials per unit under a column heading such as «بودجه (میلیون ریال)»."""
    found = COUNTED_IN.search(plain(head))
    if found is None:
        return 1
    scale = SCALES[fold_case(found["scale"])] if found["scale"] else 1
    return scale * (10 if TOMANS.fullmatch(found["unit"]) else 1)


def without(unit: re.Pattern[str], text: object) -> str:
    """Strip a leading or trailing unit."""
    typed = plain("" if text is None else str(text))
    if found := unit.match(typed):
        return typed[found.end() :]
    found = next((one for one in unit.finditer(typed) if one.end() == len(typed)), None)
    return typed[: found.start()] if found else typed
