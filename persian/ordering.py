"""Alphabetical order by the name that the page shows."""

from collections.abc import Callable, Mapping
from functools import lru_cache

from django.utils.translation import get_language

from persian.cities import city_name
from persian.pairs import PERSIAN
from persian.text import sort_key

LAST = "9"  # greater than the first digit of any sort key


@lru_cache(maxsize=4096)
def english_sort_key(name: str) -> str:
    """A to Z, followed by the names that exist only in Persian."""
    key: str = sort_key(name)
    return LAST + key if PERSIAN.search(name) and not name[0].isascii() else key


def by_name(row: object) -> str:
    """The sort key of ``str(row)`` in the active language."""
    key: Callable[[str], str] = english_sort_key if get_language() == "en" else sort_key
    return key(str(row))


def ranked_cities(counts: Mapping[str, int]) -> list[str]:
    """The cities with the highest count first, then by name."""
    return sorted(counts, key=lambda city: (-counts[city], by_name(city_name(city))))
