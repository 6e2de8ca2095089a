"""Conditions on one row that take longer to compose than to run, and so are compiled once a day."""

from collections.abc import Callable
from functools import lru_cache
from typing import Any

from django.db.models import BooleanField, F, Func, QuerySet
from django.db.models.expressions import RawSQL

from core.db.subqueries import COMPILED, STATEMENTS_KEPT, compile_query, fixed_sql
from persian.jalali import today


class IsAmong(Func):
    """Whether a statement yields a key. Both databases move the comparison into it, so it reads that one row."""

    template = "EXISTS (SELECT 1 FROM %(expressions)s)"
    arg_joiner = " AS compiled WHERE compiled.pk = "
    output_field = BooleanField()


def compiled_condition(build: Callable[..., QuerySet[Any]]) -> Callable[..., IsAmong]:
    """Whether the column ``key`` names one of the rows of ``build(*args)``. It works in subqueries too.

    ``build`` may depend on the same as that of ``compiled_daily``.
    """

    @lru_cache(maxsize=STATEMENTS_KEPT)
    def compiled(_day: Any, *args: Any) -> RawSQL:
        return fixed_sql(*compile_query(build(*args).order_by().values("pk")))

    def condition(*args: Any, key: str = "pk") -> IsAmong:
        return IsAmong(compiled(today(), *args), F(key))

    COMPILED.append(build)
    return condition
