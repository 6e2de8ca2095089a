"""A table carried in a signed form field while the user maps its columns, so that nothing is stored."""

import datetime as dt
from decimal import Decimal
from typing import Any

from spreadsheets.reading.cells import REASONS, Fault, Figure, cell_text
from spreadsheets.reading.table import Table

ROWS = ("rows", "totals")
PAIRS = ("passed", "titles", "bands")
NUMBERS = ("hidden_rows", "hidden_columns", "stray", "overlong", "other_heads")


def packed_table(table: Table) -> dict[str, Any]:
    """For JSON. Every cell comes back with its type, so that each step reads what the first one read."""
    parts = {name: getattr(table, name) for name in ("heads", "head_row", *PAIRS, *NUMBERS)}
    return parts | {name: [[row, list(map(packed, cells))] for row, cells in getattr(table, name)] for name in ROWS}


def unpacked_table(parts: dict[str, Any]) -> Table:
    """Without names of the columns."""
    pairs: dict[str, Any] = {name: [tuple(pair) for pair in parts[name]] for name in PAIRS}
    rows = {name: [(row, tuple(map(unpacked, cells))) for row, cells in parts[name]] for name in ROWS}
    return Table(names=[None] * len(parts["heads"]), **parts | pairs | rows)


def packed(cell: Any) -> Any:
    if isinstance(cell, Fault):
        return ["fault", REASONS.index(cell.reason), cell.value, packed(cell.origin), cell.is_across]
    if isinstance(cell, Figure):
        return ["figure", str(cell.value), cell.unit, cell.scale]
    if isinstance(cell, dt.date):
        return ["moment" if isinstance(cell, dt.datetime) else "day", cell.isoformat()]
    return cell if isinstance(cell, int | float) else cell_text(cell)


def unpacked(cell: Any) -> Any:
    match cell:
        case ["fault", reason, value, origin, is_across]:
            return Fault(REASONS[reason], value, unpacked(origin), is_across)
        case ["figure", value, unit, scale]:
            return Figure(Decimal(value), unit, scale)
        case ["moment", text]:
            return dt.datetime.fromisoformat(text)
        case ["day", text]:
            return dt.date.fromisoformat(text)
    return cell
