"""Group the verification queue by plan, and break it into pages between plans."""

from collections import defaultdict
from typing import Any

from django.core.paginator import Page, Paginator

PER_PAGE = 40


def by_plan(items: list[Any]) -> list[list[Any]]:
    """Plans keep the order of their first item."""
    groups = defaultdict(list)
    for item in items:
        groups[item.plan.pk].append(item)
    return list(groups.values())


def page_of(items: list[Any], number: str | None) -> tuple[Page[Any], list[Any]]:
    """Return the page and its items. An item with a decision stays in view, even if the pages have shifted."""
    pages: list[list[Any]] = [[]]
    for group in by_plan(items):
        if pages[-1] and len(pages[-1]) + len(group) > PER_PAGE:
            pages.append([])
        pages[-1] += group
    page = Paginator(pages, 1).get_page(number)
    return page, [item for item in items if item in page[0] or item.form.is_bound]
