"""Matching a typed name to an institution."""

from collections.abc import Iterable

from council.models import Institution
from persian.text import normalise, search_key

NAME_FIELDS = ("name", "name_en", "short_name")


def all_names(institution: Institution) -> list[str]:
    return [name for field in NAME_FIELDS if (name := getattr(institution, field))]


def spaceless_key(name: str) -> str:
    """«شهرک‌های», «شهرک های» and «شهرکهای» are equal."""
    return str(search_key(name)).replace(" ", "")


def match_institution(name: str, institutions: Iterable[Institution]) -> Institution | None:
    """The closest spelling wins, because older data may hold names that differ only in their spaces."""
    rows = list(institutions)
    for key in (normalise, search_key, spaceless_key):
        for row in rows:
            if key(name) and key(name) in map(key, all_names(row)):
                return row
    return None
