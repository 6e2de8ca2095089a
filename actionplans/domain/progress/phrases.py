"""Percentages, dates and sentences that headlines share with the pages around them."""

import datetime as dt
from decimal import Decimal
from fractions import Fraction

from django.utils.translation import ngettext

from core import governance
from persian import jalali
from persian.numbers import number, percent, with_percent_sign

Percent = Fraction | Decimal


def shown_percent(value: Percent | None) -> str:
    """“48.8%”, but “0%” and “100%”; a dash for None."""
    return str(with_percent_sign(number(int(value)) if value is not None and value in (0, 100) else percent(value)))


def shown_day(day: dt.date, *, with_year: bool = False) -> str:
    """The year is left out if it is the current Iranian one."""
    is_short = not with_year and jalali.year_of(day) == jalali.year_of(jalali.today())
    text = str(jalali.format_day(day))
    return text.rpartition(" ")[0] if is_short else text


def no_verified_final_report(count: int) -> str:
    return ngettext(
        "%(count)s plan has no verified final report", "%(count)s plans have no verified final report", count
    )


def no_total_text(count: int) -> str:
    """What a year says in place of a headline between the vote on its plans and its own approval."""
    text = governance.ngettext(
        "The council has approved %(count)s plan. The year’s total is not shown yet.",
        "The council has approved %(count)s plans. The year’s total is not shown yet.",
        count,
    )
    return str(text % {"count": number(count)}) if count else ""
