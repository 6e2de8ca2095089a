"""Admin search in both languages."""

import re
from collections.abc import Callable, Iterable
from contextlib import suppress

from django.contrib.admin.utils import NotRelationField, get_fields_from_path
from django.core.exceptions import FieldDoesNotExist
from django.db.models import CharField, Model, Q, TextField
from django.utils.text import smart_split

from persian.cities import city_spellings
from persian.contacts import mobile_of
from persian.digits import to_latin, to_persian
from persian.sample_english import stored_names, stored_texts

SEPARATOR = re.compile(" [·›] ")
LEADING_NUMBER = re.compile(r"\A\d{1,3}\. ")


def is_text_field(model: type[Model], path: str) -> bool:
    with suppress(FieldDoesNotExist, NotRelationField):
        return isinstance(get_fields_from_path(model, path)[-1], CharField | TextField)
    return False


def with_english_fields(model: type[Model], paths: Iterable[str]) -> list[str]:
    """The search fields, and the ``_en`` twin of each that has one."""
    paths = list(paths)
    return list(dict.fromkeys([*paths, *(f"{path}_en" for path in paths if is_text_field(model, f"{path}_en"))]))


def parts_of_title(typed: str) -> list[str]:
    """A list may join two columns to a title, and put a number before one, as in “1404 › 3. Training”."""
    return [LEADING_NUMBER.sub("", part) for part in SEPARATOR.split(typed)]


def matches_words(typed: str, having: Callable[[str], Q]) -> Q:
    """Every word must be found, each in either kind of digits. ``having`` is Django's search for a text."""
    words = list(smart_split(typed))
    numbers = dict.fromkeys(to_latin(word) for word in words if to_latin(word) != to_persian(word))
    others = " ".join(word for word in words if to_latin(word) not in numbers)
    found = having(others) if others else Q()
    for number in numbers:
        found &= having(number) | having(to_persian(number))
    return found | having(mobile) if (mobile := mobile_of(typed)) else found


def matches_translation(model: type[Model], paths: Iterable[str], typed: str) -> Q:
    """Match what a list shows in English but stores in Persian: cities, and a demo's names and texts."""
    names = stored_names(typed)
    texts = stored_texts(typed)
    found = Q()
    for path in (path for path in paths if typed and is_text_field(model, path)):
        if path == "city":
            found |= Q(city__in=city_spellings(typed))
        if texts:
            found |= Q(**{f"{path}__in": texts})
        if names:
            found |= Q(*(Q(*((f"{path}__contains", name) for name in word), _connector=Q.OR) for word in names))
    return found
