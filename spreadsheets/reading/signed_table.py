"""A file's cells carried in a signed form field while the user matches its columns, so that nothing is stored."""

import datetime as dt
from decimal import Decimal
from typing import Any

from spreadsheets.reading.cells import REASONS, Fault, Figure, cell_text
from spreadsheets.reading.source import Source
from spreadsheets.reading.workbooks import Grid


def packed_source(source: Source) -> list[Any]:
    """For JSON. Every cell comes back with its type, so that each step reads what the first one read."""
    grids = [
        [
            [list(map(packed, row)) for row in grid.rows],
            list(grid.hidden_rows),
            list(grid.hidden_columns),
            grid.is_text,
            *grid.levels.items(),
        ]
        for grid in map(source.grid, source.names)
    ]
    return [source.names, grids, source.unread]


def unpacked_source(parts: list[Any]) -> Source:
    names, packed_grids, unread = parts
    grids = [
        Grid([list(map(unpacked, row)) for row in rows], set(hidden_rows), set(hidden_columns), is_text, dict(levels))
        for rows, hidden_rows, hidden_columns, is_text, *levels in packed_grids
    ]
    return Source(names, dict(zip(names, grids, strict=True)), unread)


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
