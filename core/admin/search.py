"""Admin search in both languages."""

import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import reduce
from operator import and_
from typing import Any

from django.contrib.admin.utils import NotRelationField, get_fields_from_path
from django.core.exceptions import FieldDoesNotExist
from django.db.models import CharField, Model, Q, QuerySet, TextField
from django.utils.text import smart_split

from persian.cities import city_spellings
from persian.contacts import mobile_of
from persian.digits import to_latin, to_persian
from persian.sample_english import stored_names, stored_texts
from persian.text import normalise

LONGEST_SEARCH = 100  # characters; longer patterns are refused by SQLite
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


class Phrase:
    """A search, or one part of a joined title. Each of ``numbers`` is a word with digits, written in Latin ones."""

    def __init__(self, typed: str) -> None:
        words = list(smart_split(typed))
        self.text = typed
        self.numbers = list(dict.fromkeys(to_latin(word) for word in words if to_latin(word) != to_persian(word)))
        self.other_words = " ".join(word for word in words if to_latin(word) not in self.numbers)
        self.mobile = mobile_of(typed)
        self.sample_names = stored_names(typed)
        self.sample_texts = stored_texts(typed)


class SearchTerm:
    """What was typed, parsed once for all the lists that are searched."""

    def __init__(self, typed: str) -> None:
        self.typed = typed
        self.text = normalise(typed, one_line=True)[:LONGEST_SEARCH]
        # A list may join two columns to a title, and put a number before one, as in “1404 › 3. Training”.
        parts = [LEADING_NUMBER.sub("", part) for part in SEPARATOR.split(self.text)]
        self.phrases = [Phrase(part) for part in parts if part]


def matches_words(phrase: Phrase, having: Callable[[str], QuerySet[Any]]) -> QuerySet[Any]:
    """Every word must be found, each in either kind of digits. ``having`` is Django's search for a text."""
    required = [having(phrase.other_words)] if phrase.other_words else []
    required += [having(number) | having(to_persian(number)) for number in phrase.numbers]
    found = reduce(and_, required)
    return found | having(phrase.mobile) if phrase.mobile else found


def matches_translation(model: type[Model], paths: Iterable[str], phrase: Phrase) -> Q:
    """Match what a list shows in English but stores in Persian: cities, and a demo's names and texts."""
    names = phrase.sample_names
    texts = phrase.sample_texts
    found = Q()
    for path in paths:
        if path == "city" and is_text_field(model, path):
            found |= Q(city__in=city_spellings(phrase.text))
        if texts and is_text_field(model, path):
            found |= Q(**{f"{path}__in": texts})
        if names and is_text_field(model, path):
            found |= Q(*(Q(*((f"{path}__contains", name) for name in word), _connector=Q.OR) for word in names))
    return found
