"""Read the tables of a web page, which banks and older programs export under the name ``.xls``."""

import re
from html.parser import HTMLParser

from spreadsheets.reading.cells import Fault, judged
from spreadsheets.reading.formats import Position
from spreadsheets.reading.limits import ABOVE, MAX_COLUMNS, MAX_ROWS, damaged, refuse_markup, too_many_rows
from spreadsheets.reading.workbooks import Grid

Attributes = list[tuple[str, str | None]]
INVISIBLE = {"script", "style", "title", "xml"}
BLOCKS = {"br", "p", "div", "caption", "li", "h1", "h2", "h3", "h4", "h5", "h6"}
CELLS, ROW_ENDS = {"td", "th"}, {"tr", "table"}
HIDDEN = re.compile(r"display\s*:\s*none", re.IGNORECASE)


def html_grid(text: str) -> Grid:
    """All tables, one below the other. A line of text outside them is a row too, because it may name the unit."""
    refuse_markup(text)
    parser = TableParser()
    parser.feed(f"{text}<br>")
    if parser.open_tables:  # the download was cut off
        raise damaged()
    parser.grid.merge(parser.merged)
    return parser.grid


def span_of(value: str | None) -> int:
    return max(int(value), 1) if value and value.isdecimal() and len(value) < 7 else 1


class TableParser(HTMLParser):
    """Cells and rows need no end tags. ``covered``: by column, the last row that a cell has taken."""

    def __init__(self) -> None:
        super().__init__()
        self.grid = Grid([])
        self.merged: list[tuple[Position, Position]] = []
        self.covered: dict[int, int] = {}
        self.texts: list[str] = []
        self.cell: Position | None = None
        self.column = self.open_tables = 0
        self.is_in_row = self.is_invisible = False

    def handle_starttag(self, tag: str, attrs: Attributes) -> None:
        self.boundary(tag)
        values = dict(attrs)
        if tag in INVISIBLE:
            self.is_invisible = True
        elif tag == "table":
            self.open_tables += 1
        elif tag == "tr" or (tag in CELLS and not self.is_in_row):
            self.add_row([])
            self.is_in_row, self.column = True, 0
            if "hidden" in values or HIDDEN.search(values.get("style") or ""):
                self.grid.hidden_rows.add(len(self.grid.rows) - 1)
        if tag in CELLS:
            self.start_cell(span_of(values.get("rowspan")), span_of(values.get("colspan")))

    def handle_endtag(self, tag: str) -> None:
        self.boundary(tag)
        if tag in INVISIBLE:
            self.is_invisible = False
        elif tag == "table":
            self.open_tables = max(self.open_tables - 1, 0)

    def handle_data(self, data: str) -> None:
        if not self.is_invisible:
            self.texts.append(data)

    def boundary(self, tag: str) -> None:
        if tag in BLOCKS and self.cell:
            self.texts.append(" ")
        elif tag in BLOCKS or tag in CELLS or tag in ROW_ENDS:
            self.store_text()
        if tag in ROW_ENDS:
            self.is_in_row = False
        if tag == "table":  # no cell reaches into another table
            self.covered.clear()

    def store_text(self) -> None:
        text = " ".join("".join(self.texts).split())
        if text and self.cell:
            if self.cell[1] >= MAX_COLUMNS:
                raise too_many_rows()
            self.grid.put(*self.cell, judged(text))
        elif text and not self.is_in_row:
            self.add_row([judged(text)])
        self.texts, self.cell = [], None

    def add_row(self, cells: list[str | Fault]) -> None:
        if len(self.grid.rows) >= MAX_ROWS + ABOVE:
            raise too_many_rows()
        self.grid.rows.append(cells)

    def start_cell(self, height: int, width: int) -> None:
        row = len(self.grid.rows) - 1
        while self.covered.get(self.column, -1) >= row:
            self.column += 1
        self.cell = (row, self.column)
        if height * width > 1 and self.column < MAX_COLUMNS:
            columns = range(self.column, min(self.column + width, MAX_COLUMNS))
            self.covered |= dict.fromkeys(columns, row + height - 1)
            self.merged.append((self.cell, (row + height - 1, columns[-1])))
        self.column += width
