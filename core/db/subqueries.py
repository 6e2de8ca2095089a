"""Subqueries: as SQL, inside one another, and compiled once a day."""

from collections.abc import Callable
from functools import lru_cache, wraps
from typing import Any

from django.db.models import Expression, OuterRef, QuerySet
from django.db.models.expressions import RawSQL

from persian.jalali import today

COMPILED: list[Callable[..., QuerySet[Any]]] = []  # for the test of what they may depend on


def compile_query(rows: QuerySet[Any, Any]) -> tuple[str, tuple[Any, ...]]:
    """The queryset's SQL and parameters. Django does not document this method, so only this function calls it."""
    return rows.query.sql_with_params()


def compiled_daily(build: Callable[..., QuerySet[Any]]) -> Callable[..., QuerySet[Any]]:
    """The rows of ``build(*args)``, without its annotations and order. Keeps the statement, never a row.

    ``build`` may depend on its arguments and on today's date, but not on the hour, the reader or any stored row.
    Apply ``visible_to(user)`` to what it returns. An outer filter does not narrow the statement: use it for queues.
    """

    @lru_cache(maxsize=16)
    def compiled(_day: Any, *args: Any) -> tuple[Any, RawSQL]:
        rows = build(*args).order_by().values("pk")
        return rows.model, RawSQL(*compile_query(rows))  # noqa: S611  (the ORM wrote it)

    @wraps(build)
    def rows(*args: Any) -> QuerySet[Any]:
        model, keys = compiled(today(), *args)
        found: QuerySet[Any] = model.objects.filter(pk__in=keys)
        return found

    COMPILED.append(build)
    return rows


def one_query_deeper(value: Any) -> Any:
    """The same value or expression, with each ``OuterRef`` reaching one query further out."""
    if isinstance(value, OuterRef):
        return OuterRef(value)
    if not isinstance(value, Expression):
        return value
    deeper = value.copy()
    deeper.set_source_expressions([one_query_deeper(part) for part in value.get_source_expressions()])
    return deeper
