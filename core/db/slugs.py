"""Unique keys and slugs made from a row's name."""

from collections.abc import Iterable
from itertools import chain, count
from typing import Any

from persian.transliteration import latin_slug

SUFFIX_LENGTH = 5


def free_slug(row: Any, field: str, sources: Iterable[str]) -> str:
    """A value for the unique ``field``, from the first of the ``sources`` fields that yields one. One query."""
    longest = row._meta.get_field(field).max_length - SUFFIX_LENGTH
    slugs = (latin_slug(getattr(row, name))[:longest].strip("-") for name in sources)
    base = next(filter(None, slugs), row._meta.model_name)
    taken = set(row._meta.base_manager.filter(**{f"{field}__startswith": base}).values_list(field, flat=True))
    return next(slug for slug in chain([base], (f"{base}-{number}" for number in count(2))) if slug not in taken)
