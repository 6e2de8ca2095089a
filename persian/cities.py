"""Iran's cities in Persian and English, so that a city is the same one however it was typed.

``cities.tsv`` is made from GeoNames (https://www.geonames.org, CC BY 4.0): in each line the Persian name of a city, a
tab and the English one. Lines with the same English name are spellings of one city, and the first is the usual one.
Alternate names that may belong to another place, such as «شهرک گلستان» for «گلستان», are left out (model-labelled).
"""

import re
from collections import Counter
from functools import lru_cache
from pathlib import Path
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.translation import get_language

from persian.text import ZWNJ, search_key

FILE = Path(__file__).with_name("cities.tsv")
# Common differences between romanisations: Bandar-e Abbas, Esfahan, Ahwaz, Dezfoul, Ghom, Khomeini, Khoramshahr.
ROMANISATIONS = [
    (r"[- ]y?e\b", ""),
    (r"\be", "i"),
    (r"[\W_]", ""),
    ("w", "v"),
    ("o[ou]", "u"),
    ("gh", "q"),
    ("ee|y", "i"),
    (r"([a-z])\1", r"\1"),
]


@lru_cache(maxsize=4096)
def canonical_city(name: str) -> str:
    """The usual Persian name of a city typed in either script. A name that the list lacks stays as it was typed."""
    english = _english().get(_key(name)) or _romanised().get(_romanised_key(name))
    return _usual()[english] if english else name


def city_name(city: str) -> str:
    """«اهواز», on an English page “Ahvaz”; a name that the list does not know stays as it was typed."""
    if not city:
        return city
    if get_language() == "fa":
        return canonical_city(city) if city[0].isascii() else city
    return _english().get(_key(canonical_city(city)), city)


def stored_cities(rows: QuerySet[Any]) -> list[str]:
    """The distinct values of the rows' ``city``. One query."""
    return list(rows.order_by().values_list("city", flat=True).distinct())


def in_city(rows: QuerySet[Any], city: str) -> Q:
    """A condition that matches every spelling of the city among the rows. One query."""
    return Q(city__in=[stored for stored in stored_cities(rows) if canonical_city(stored) == canonical_city(city)])


def city_spellings(city: str) -> list[str]:
    """The typed, Persian and English names of a city, for searching."""
    persian = canonical_city(city)
    return list(dict.fromkeys([city, persian, _english().get(_key(persian), city)]))


def known_city(name: str) -> str:
    """The list's spelling of a Persian name, or "". Ports are also known without «بندر»."""
    return _persian().get(_key(name)) or _persian().get(_key(f"بندر {name}"), "") if name else ""


def _rows() -> list[list[str]]:
    return [line.split("\t") for line in FILE.read_text(encoding="utf-8").splitlines()]


@lru_cache(maxsize=1)
def _english() -> dict[str, str]:
    """English names by the key of either name. A port that is also listed without «بندر» needs no “Bandar-e”."""
    names = {_key(name): english for persian, english in _rows() for name in (persian, english)}
    ports = [english for persian, english in _rows() if english.startswith("Bandar-e ") and "بندر" not in persian]
    return {_key(english.removeprefix("Bandar-e ")): english for english in ports} | names


@lru_cache(maxsize=1)
def _usual() -> dict[str, str]:
    return {english: re.sub(r" (?=آباد\b)", ZWNJ, persian) for persian, english in reversed(_rows())}


@lru_cache(maxsize=1)
def _romanised() -> dict[str, str]:
    """English names by their romanised key, without the keys that two cities share."""
    keys = {english: _romanised_key(english) for english in _usual()}
    counts = Counter(keys.values())
    return {key: english for english, key in keys.items() if counts[key] == 1}


@lru_cache(maxsize=1)
def _persian() -> dict[str, str]:
    return {_key(persian): persian for persian, _english_name in _rows()}


def _key(name: str) -> str:
    """Offices write «خرم‌آباد», «خرم آباد» and «خرمآباد»."""
    return search_key(name).replace(" ", "")


def _romanised_key(name: str) -> str:
    key: str = search_key(name)
    for pattern, replacement in ROMANISATIONS:
        key = re.sub(pattern, replacement, key)
    return key
