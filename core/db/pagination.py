"""Pagination and counting subqueries that read no more rows than a page shows."""

from typing import Any

from django.core.paginator import Page, Paginator
from django.db.models import F, Func, IntegerField, QuerySet, Subquery


def how_many(rows: QuerySet[Any], *, different: str = "") -> Subquery:
    """A subquery that counts ``rows``, or the distinct values of the column ``different``.

    ``Count`` would join and group the whole table; this runs only for the rows of the page.
    """
    template = "COUNT(DISTINCT %(expressions)s)" if different else "COUNT(%(expressions)s)"
    count = Func(F(different or "pk"), template=template, output_field=IntegerField())  # no aggregate to Django
    return Subquery(rows.order_by().values(count=count))


def page_of(rows: QuerySet[Any], size: int, number: str | None) -> Page:
    """Paginate a list that usually fits on one page, skipping the count query if it does."""
    if number:
        return Paginator(rows, size).get_page(number)
    first = list(rows[: size + 1])
    return Page(first[:size], 1, Paginator(rows if len(first) > size else first, size))
