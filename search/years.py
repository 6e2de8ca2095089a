"""A year in a query: “annual report 2023” leads to that year's page, not to the current one."""

import re

from persian.spellings import GREGORIAN_OFFSET

YEAR = re.compile(r"(1[34]\d\d)|(20\d\d)(?:[/–-](?:20)?\d\d)?")
YEAR_WORDS = ("year", "سال")


def read_year(word: str) -> int | None:
    """The Jalali year that a word names, in either calendar."""
    if not (found := YEAR.fullmatch(word)):
        return None
    jalali, gregorian = found.groups()
    return int(jalali) if jalali else int(gregorian) - GREGORIAN_OFFSET


def split_year(words: list[str]) -> tuple[int | None, list[str]]:
    """(the Jalali year, the other words). None unless exactly one year is named."""
    years = set(filter(None, map(read_year, words)))
    if len(years) != 1:
        return None, words
    return years.pop(), [word for word in words if not read_year(word) and word not in YEAR_WORDS]
