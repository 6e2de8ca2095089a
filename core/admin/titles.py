"""A row's title as its list shows it, and the search in titles that no column stores."""

import re
from collections.abc import Callable, Iterable
from functools import partial
from html import unescape
from typing import Any

from django.conf import settings
from django.db.models import FETCH_PEERS, Min, Model, Q, QuerySet
from django.http import HttpRequest
from django.utils import translation

from core.admin.table import TAGS, cell_html, column_name, shown_columns
from persian.text import normalise, search_key

ASIDE = re.compile(r'<small>.*?</small>|<span class="status.*?</span>')
WORD = re.compile(r"\d+|[^\W\d_]+")


def title_reader(admin: Any, request: HttpRequest) -> Callable[[Model], str]:
    """A function that gives a row's title as plain text, in the active language."""
    columns = {column_name(column): column for column in admin.get_list_display(request)}
    read = partial(cell_html, admin, columns[admin.list_name or shown_columns(admin, columns)[0]], is_linked=True)
    return lambda row: str(normalise(unescape(TAGS.sub("", ASIDE.sub("", str(read(row))))), one_line=True))


def for_titles(rows: QuerySet[Any]) -> QuerySet[Any]:
    """Without the joins of a list's other columns. A relation that a title does read costs one query for all rows."""
    return rows.select_related(None).prefetch_related(None).fetch_mode(FETCH_PEERS)


def matches_title(admin: Any, request: HttpRequest, typed: str) -> Q:
    """Render one title for each value of the admin's ``title_key``, in every language, and compare its words."""
    key = admin.get_title_key(request)
    words = WORD.findall(search_key(typed))
    if not (key and words):
        return Q()
    if key == "pk":
        examples = admin.get_visible_rows(request).order_by()
    else:  # any row will do, because the key alone decides the title, and only the key is returned
        everything = admin.opts.base_manager.order_by()
        examples = everything.filter(pk__in=everything.values(key).annotate(one=Min("pk")).values("one"))
    rows = list(for_titles(examples))
    if not rows:
        return Q()
    found = set[Any]()
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            title = title_reader(admin, request)
            found.update(getattr(row, key) for row in rows if has_words(title(row), words))
    return Q(**{f"{key}__in": found}) if found else Q()


def has_words(title: str, words: Iterable[str]) -> bool:
    """A number must be whole: “Meeting 1” is not “Meeting 2 of 1404”."""
    text = search_key(title)
    numbers = set(WORD.findall(text))
    return all(word in (numbers if word.isdecimal() else text) for word in words)
