"""Subqueries: as SQL, inside one another, and compiled once a day."""

from collections.abc import Callable, Sequence
from functools import lru_cache, wraps
from typing import Any

from django.db import connection
from django.db.models import Expression, Field, OuterRef, QuerySet
from django.db.models.expressions import RawSQL

from persian.jalali import today

STATEMENTS_KEPT = 16  # of each function, for different arguments
COMPILED: list[Callable[..., QuerySet[Any]]] = []  # for the test of what they may depend on


def compile_query(rows: QuerySet[Any, Any]) -> tuple[str, tuple[Any, ...]]:
    """The queryset's SQL and parameters. Django does not document this method, so only this function calls it."""
    return rows.query.sql_with_params()


def fixed_sql(sql: str, params: Sequence[Any], output_field: Field[Any, Any] | None = None) -> RawSQL:
    """An expression of SQL that the ORM wrote, to be used many times. Its values must be ours, never a user's.

    On SQLite they are written into the text. With bound values it plans the statement again at each use, which takes
    ten times as long as running the query of a page's frame.
    """
    if connection.vendor == "sqlite":
        literals = tuple(map(connection.schema_editor().quote_value, params))
        sql = (sql % literals).replace("%", "%%")
        params = ()
    return RawSQL(sql, params, output_field)  # noqa: S611  (the ORM wrote it)


def compile_annotations(rows: QuerySet[Any, Any]) -> dict[str, RawSQL]:
    """The queryset's annotations as SQL, for other queries of its model. Those must not become subqueries.

    Raises ValueError if the queryset has a join, which the other query would lack.
    """
    query = rows.query
    if query.count_active_tables() > 1:
        raise ValueError("Only annotations that need no join can be compiled.")
    compiler = query.get_compiler(rows.db)
    columns = {}
    for name, column in query.annotation_select.items():
        sql, params = compiler.compile(column)
        columns[name] = fixed_sql(sql, params, column.output_field)
    return columns


def annotations_compiled_daily(build: Callable[..., QuerySet[Any]]) -> Callable[..., dict[str, RawSQL]]:
    """``compile_annotations(build(*args))``, for subqueries that take longer to compose than to run.

    ``build`` may depend on the same as that of ``compiled_daily``.
    """

    @lru_cache(maxsize=STATEMENTS_KEPT)
    def compiled(_day: Any, *args: Any) -> dict[str, RawSQL]:
        return compile_annotations(build(*args))

    @wraps(build)
    def annotations(*args: Any) -> dict[str, RawSQL]:
        return compiled(today(), *args)

    COMPILED.append(build)
    return annotations


def compiled_daily(build: Callable[..., QuerySet[Any]]) -> Callable[..., QuerySet[Any]]:
    """The rows of ``build(*args)``, without its annotations and order. Keeps the statement, never a row.

    ``build`` may depend on its arguments and on today's date, but not on the hour, the reader or any stored row.
    Apply ``visible_to(user)`` to what it returns. An outer filter does not narrow the statement: use it for queues.
    """

    @lru_cache(maxsize=STATEMENTS_KEPT)
    def compiled(_day: Any, *args: Any) -> tuple[Any, RawSQL]:
        rows = build(*args).order_by().values("pk")
        return rows.model, fixed_sql(*compile_query(rows))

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
