"""Admin search in both languages."""

from collections.abc import Iterable
from contextlib import suppress

from django.contrib.admin.utils import NotRelationField, get_fields_from_path
from django.core.exceptions import FieldDoesNotExist
from django.db.models import Model, Q

from persian.cities import city_spellings
from persian.sample_english import stored_names, stored_texts


def is_field(model: type[Model], path: str) -> bool:
    with suppress(FieldDoesNotExist, NotRelationField):
        return bool(get_fields_from_path(model, path))
    return False


def with_english_fields(model: type[Model], paths: Iterable[str]) -> list[str]:
    """The search fields, and the ``_en`` twin of each that has one."""
    paths = list(paths)
    return list(dict.fromkeys([*paths, *(f"{path}_en" for path in paths if is_field(model, f"{path}_en"))]))


def matches_translation(model: type[Model], paths: Iterable[str], typed: str) -> Q:
    """Match what a list shows in English but stores in Persian: cities, and a demo's names and texts."""
    names, texts, found = stored_names(typed), stored_texts(typed), Q()
    for path in (path for path in paths if typed and is_field(model, path)):
        if path == "city":
            found |= Q(city__in=city_spellings(typed))
        if texts:
            found |= Q(**{f"{path}__in": texts})
        if names:
            found |= Q(*(Q(*((f"{path}__contains", name) for name in word), _connector=Q.OR) for word in names))
    return found
