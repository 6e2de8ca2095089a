"""Jalali years that are shortened to two or three digits, as in 04/08/07."""

import re
from collections.abc import Collection

SHORT_DATE = re.compile(r"(?<![\d/.])(?P<year>\d{2,3})(?P<rest>([-/.])\d\d?\3\d\d?)(?![\d/]|\.\d)")


def match_year(digits: str, years: Collection[int]) -> int | None:
    """Return the one of ``years`` that ends in these two or three digits."""
    return next((year for year in years if digits in (str(year)[1:], str(year)[2:])), None)


def expand_years(text: str, years: Collection[int]) -> str:
    """Write out the year of each shortened date in one of ``years``. The text must have Latin digits."""
    return SHORT_DATE.sub(lambda date: f"{match_year(date['year'], years) or date['year']}{date['rest']}", text)


def has_year_last(text: str, years: Collection[int]) -> bool:
    """Whether a shortened date fits ``years`` only as day/month/year, like 15/02/04."""
    dates = SHORT_DATE.finditer(text)
    return any(match_year(date["rest"][-2:], years) and not match_year(date["year"], years) for date in dates)
