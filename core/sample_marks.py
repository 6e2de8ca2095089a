"""Labels on sample data. A page that holds nothing else says so once, in its banner, instead of on every item."""

import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cache
from typing import Any

from django.template.loader import render_to_string
from django.utils.translation import get_language, gettext

_seen: ContextVar[set[bool] | None] = ContextVar("sample_marks", default=None)


def sample_mark(is_sample: object) -> str:
    """The label of a sample item. Call it for real items too (with False), so that the page knows it is mixed."""
    seen = _seen.get()
    if seen is not None and (is_sample or is_sample is False):
        seen.add(bool(is_sample))
    return mark_in(get_language()) if is_sample else ""


@cache
def mark_in(language: str | None) -> str:
    """Rendered once for the active language: a list has it in each row."""
    return render_to_string("includes/sample_mark.html")


@contextmanager
def recording() -> Iterator[set[bool]]:
    """Collects what was labelled meanwhile: True for sample items, False for real ones."""
    seen: set[bool] = set()
    token = _seen.set(seen)
    try:
        yield seen
    finally:
        _seen.reset(token)


def sample_context(rows: Iterable[Any], *, if_empty: bool = False) -> dict[str, bool]:
    """For an admin page: ``sample`` asks for one label under the title, ``is_mixed`` for one on each sample row."""
    flags = {row.is_sample for row in rows} or {if_empty}
    return {"sample": flags == {True}, "is_mixed": len(flags) > 1}


def without_marks(html: str) -> str:
    return html.replace(mark_in(get_language()), "")


def without_admin_marks(html: str) -> str:
    labels = "|".join(map(re.escape, (gettext("Sample"), gettext("Sample data"))))
    return re.sub(rf'<span\s+class="(?:tag|mark)">(?:{labels})</span>', "", html)
