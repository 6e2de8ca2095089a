"""Django's compiler, which spends less on each plain column: a row with those that it points to has a hundred of them.

The statements are Django's, letter for letter. Django finds these classes by their names (``compiler_module``).
"""

from functools import lru_cache
from typing import Any

from django.db.models.expressions import Col
from django.db.models.sql import compiler
from django.db.models.sql.compiler import (
    SQLAggregateCompiler,
    SQLDeleteCompiler,
    SQLInsertCompiler,
    SQLUpdateCompiler,
)

__all__ = ["SQLAggregateCompiler", "SQLCompiler", "SQLDeleteCompiler", "SQLInsertCompiler", "SQLUpdateCompiler"]
Djangos: Any = compiler.SQLCompiler  # django-stubs 5.2.9 knows an older one
_as_they_come: dict[tuple[type, type], bool] = {}


class SQLCompiler(Djangos):
    select: Any

    def get_default_columns(
        self, select_mask: Any, start_alias: str | None = None, opts: Any = None, from_parent: Any = None
    ) -> list[Col]:
        """All columns of a table that inherits none are the same each time."""
        table = opts or self.query.get_meta()
        if select_mask or table is None or table.parents:
            return super().get_default_columns(select_mask, start_alias, opts, from_parent)
        return list(columns_of(table, start_alias or self.query.get_initial_alias()))

    def compile(self, node: Any) -> tuple[str, Any]:
        if type(node) is Col and node.alias:
            quoted = self.quote_name_unless_alias
            return f"{quoted(node.alias)}.{quoted(node.target.column)}", []
        return super().compile(node)

    def _order_by_pairs(self) -> Any:
        """Django first notes the place of every selected column; an order by names of fields asks for none."""
        query, select = self.query, self.select
        names = query.order_by or getattr(query.get_meta(), "ordering", ())
        if not select or query.combinator or query.extra_order_by or not all(type(name) is str for name in names):
            return super()._order_by_pairs()
        if not {name.removeprefix("-") for name in names}.isdisjoint([alias for _column, _sql, alias in select]):
            return super()._order_by_pairs()
        self.select = None
        try:
            return list(super()._order_by_pairs())
        finally:
            self.select = select

    def get_converters(self, expressions: list[Any]) -> dict[int, Any]:
        """Most columns are read as they come."""
        connection = self.connection
        return super().get_converters([None if is_read_as_it_comes(one, connection) else one for one in expressions])


@lru_cache(maxsize=2048)
def columns_of(table: Any, alias: str) -> tuple[Col, ...]:
    return tuple(field.get_col(alias) for field in table.concrete_fields)


def is_read_as_it_comes(column: Any, connection: Any) -> bool:
    """Whether no value of it is converted, which rests on the kinds of its fields alone."""
    if type(column) is not Col or getattr(column.target, "generated", False):  # these may be of any kind
        return False
    kinds = type(column.target), type(column.output_field)
    if kinds not in _as_they_come:
        _as_they_come[kinds] = not (connection.ops.get_db_converters(column) or column.get_db_converters(connection))
    return _as_they_come[kinds]
