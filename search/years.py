"""A year in a query: “annual report 2023” leads to that year's page, not to the current one."""

import re

GREGORIAN_OFFSET = 621  # 1402 is 2023/24
YEAR = re.compile(r"(1[34]\d\d)|(20\d\d)(?:[/–-](?:20)?\d\d)?")
YEAR_WORDS = ("year", "سال")


def split_year(words: list[str]) -> tuple[int | None, list[str]]:
    """(the Jalali year, the other words). None unless exactly one year is named beside other words."""
    years = [found for word in words if (found := YEAR.fullmatch(word))]
    rest = [word for word in words if not YEAR.fullmatch(word) and word not in YEAR_WORDS]
    if len(years) != 1 or not rest:
        return None, words
    jalali, gregorian = years[0].groups()
    return int(jalali) if jalali else int(gregorian) - GREGORIAN_OFFSET, rest
