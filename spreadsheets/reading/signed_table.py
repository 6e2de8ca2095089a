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
            list(grid.levels.items()),
            list(grid.crossed_out),
        ]
        for grid in map(source.grid, source.names)
    ]
    return [source.names, grids, source.unread]


def unpacked_source(parts: list[Any]) -> Source:
    names, packed_grids, unread = parts
    grids = [unpacked_grid(*grid) for grid in packed_grids]
    return Source(names, dict(zip(names, grids, strict=True)), unread)


def unpacked_grid(
    rows: list[Any],
    hidden_rows: list[int],
    hidden_columns: list[int],
    is_text: bool,
    levels: list[Any],
    crossed_out: list[Any],
) -> Grid:
    cells = [list(map(unpacked, row)) for row in rows]
    return Grid(cells, set(hidden_rows), set(hidden_columns), is_text, dict(levels), set(map(tuple, crossed_out)))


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
