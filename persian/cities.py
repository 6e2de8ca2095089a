"""English names of Iran's cities, so that nobody has to write them beside the Persian one.

``cities.tsv`` is made from GeoNames (https://www.geonames.org, CC BY 4.0): in each line the Persian name of a city, a
tab and the English one.
"""

from functools import lru_cache
from pathlib import Path

from django.utils.translation import get_language

from persian.text import search_key

FILE = Path(__file__).with_name("cities.tsv")


def city_name(city: str) -> str:
    """«اهواز», on an English page “Ahvaz”; a name that the list does not know stays as it was typed."""
    if get_language() == "fa" or not city:
        return city
    return _english().get(_key(city), city)


def known_city(name: str) -> str:
    """The list's spelling of a Persian name, or "". Ports are also known without «بندر»."""
    return _persian().get(_key(name)) or _persian().get(_key(f"بندر {name}"), "") if name else ""


def _rows() -> list[list[str]]:
    return [line.split("\t") for line in FILE.read_text(encoding="utf-8").splitlines()]


@lru_cache(maxsize=1)
def _english() -> dict[str, str]:
    return {_key(persian): english for persian, english in _rows()}


@lru_cache(maxsize=1)
def _persian() -> dict[str, str]:
    return {_key(persian): persian for persian, _english_name in _rows()}


def _key(name: str) -> str:
    """Offices write «خرم‌آباد», «خرم آباد» and «خرمآباد»."""
    return search_key(name).replace(" ", "")
