"""A long list of a course's people: searched, and cut into pages."""

from collections.abc import Callable, Mapping
from typing import Any

from django.core.paginator import Paginator

from persian.direction import national
from persian.text import search_key

ON_A_PAGE = 100


def name_text(row: Any) -> str:
    return f"{row.name} {row.learner.full_name}"


def staff_text(row: Any) -> str:
    """The name with what only staff may see: contact details and firm."""
    learner = row.learner
    has_own_contact = learner.email or learner.mobile or learner.is_removed
    holder = learner if has_own_contact else learner.user or learner
    parts = [name_text(row), holder.email, holder.mobile, national(holder.mobile or ""), row.firm]
    return " ".join(str(part) for part in parts if part)


class Roster:
    """The page of ``rows`` that the parameters ``q`` and ``page`` ask for. ``text`` gives what a row is found by."""

    def __init__(
        self, rows: list[Any], params: Mapping[str, Any], *, size: int = 0, text: Callable[[Any], str] = staff_text
    ) -> None:
        size = size or ON_A_PAGE
        self.query = params.get("q", "").strip()
        self.is_partial = bool(self.query) or len(rows) > size
        words = search_key(self.query).split()
        self.found = [row for row in rows if has_words(text(row), words)] if words else rows
        self.page = Paginator(self.found, size).get_page(params.get("page"))

    @property
    def numbers(self) -> list[int | str]:
        return list(self.page.paginator.get_elided_page_range(self.page.number, on_each_side=1, on_ends=1))

    def page_number(self, row: Any) -> int | None:
        """The page on which a row is; None if the search leaves it out."""
        return self.found.index(row) // self.page.paginator.per_page + 1 if row in self.found else None


def has_words(text: str, words: list[str]) -> bool:
    key = search_key(text).replace(" ", "")  # a compound name is written with and without a space
    return all(word in key for word in words)
