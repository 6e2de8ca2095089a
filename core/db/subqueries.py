"""Using an expression of a subquery inside a subquery of that one."""

from typing import Any

from django.db.models import Expression, OuterRef


def one_query_deeper(value: Any) -> Any:
    """The same value or expression, with each ``OuterRef`` reaching one query further out."""
    if isinstance(value, OuterRef):
        return OuterRef(value)
    if not isinstance(value, Expression):
        return value
    deeper = value.copy()
    deeper.set_source_expressions([one_query_deeper(part) for part in value.get_source_expressions()])
    return deeper
