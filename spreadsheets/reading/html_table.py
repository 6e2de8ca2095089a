"""Read the tables of a web page, which banks and older programs export under the name ``.xls``."""

import re
from dataclasses import dataclass, field
from html.parser import HTMLParser

from persian.encodings import lost_letters
from spreadsheets.reading.cells import LOST, Fault, judged
from spreadsheets.reading.formats import Position
from spreadsheets.reading.limits import (
    ABOVE,
    MAX_COLUMNS,
    MAX_ROWS,
    damaged,
    refuse_markup,
    too_many_columns,
    too_many_rows,
)
from spreadsheets.reading.workbooks import Grid

Attributes = list[tuple[str, str | None]]
INVISIBLE = {"script", "style", "title", "xml"}
BLOCKS = {"br", "p", "div", "caption", "li", "h1", "h2", "h3", "h4", "h5", "h6"}
CELLS = {"td", "th"}
ROW_ENDS = {"tr", "table"}
HIDDEN = re.compile(r"display\s*:\s*none|visibility\s*:\s*(?:hidden|collapse)", re.IGNORECASE)
CONTAINERS = {"table", "tbody", "div", "span"}
NUMBER = re.compile(r"[\d,٬]+")
BREAK = "\0"


def html_grid(text: str, *, is_unicode: bool = True) -> Grid:
    """All tables, one below the other. A line of text outside them is a row too, because it may name the unit."""
    refuse_markup(text)
    outline = Outline()
    outline.feed(text)
    parser = TableParser(outline.inline_tables(), is_unicode=is_unicode)
    parser.feed(f"{text}<br>")
    if parser.open_tables:  # the download was cut off
        raise damaged()
    parser.grid.merge(parser.merged)
    return parser.grid


def span_of(value: str | None) -> int:
    return max(int(value), 1) if value and value.isdecimal() and len(value) < 7 else 1


def text_of(texts: list[str]) -> str:
    """Two numbers on separate lines must not be read as one."""
    lines = [" ".join(line.split()) for line in "".join(texts).split(BREAK) if line.strip()]
    return ("؛ " if sum(bool(NUMBER.fullmatch(line)) for line in lines) > 1 else " ").join(lines)


@dataclass(eq=False)
class Shape:
    """A table's ``cells`` with content, and those of its current ``row``. ``beside``: those of the row around it."""

    parent: Shape | None
    beside: set[int]
    row: set[int] = field(default_factory=set)
    cells: set[int] = field(default_factory=set)
    current: int = 0
    largest_inside: int = 0

    @property
    def size(self) -> int:
        return max(len(self.cells), self.largest_inside)


class Outline(HTMLParser):
    """Tells a table that only formats one cell from a table of data inside a page's layout."""

    def __init__(self) -> None:
        super().__init__()
        self.tables: list[Shape] = []
        self.open: Shape | None = None

    def inline_tables(self) -> set[int]:
        """By order of appearance, the tables that stand beside other cells of a larger table."""
        tables = enumerate(self.tables, 1)
        return {at for at, one in tables if one.parent and len(one.beside) > 1 and one.size <= len(one.parent.cells)}

    def handle_starttag(self, tag: str, attrs: Attributes) -> None:
        if tag == "table":
            self.open = Shape(self.open, self.open.row if self.open else set())
            self.tables.append(self.open)
        elif self.open and tag == "tr":
            self.open.row = set()
        elif self.open and tag in CELLS:
            self.open.current += 1

    def handle_endtag(self, tag: str) -> None:
        if tag == "table" and self.open:
            size = self.open.size
            self.open = self.open.parent
            if self.open and size:
                self.open.largest_inside = max(self.open.largest_inside, size)
                self.handle_data(tag)

    def handle_data(self, data: str) -> None:
        if self.open and data.strip():
            self.open.row.add(self.open.current)
            self.open.cells.add(self.open.current)


class TableParser(HTMLParser):
    """Cells and rows need no end tags. ``covered``: by column, the last row that a cell has taken.

    ``hiding``: the tag of the open hidden element, once for each such tag that is open in it.
    """

    def __init__(self, inline: set[int], *, is_unicode: bool) -> None:
        super().__init__()
        self.inline = inline
        self.is_unicode = is_unicode
        self.tables_seen = self.inline_depth = 0
        self.hiding: list[str] = []
        self.hides_text = False
        self.grid = Grid([])
        self.merged: list[tuple[Position, Position]] = []
        self.covered: dict[int, int] = {}
        self.texts: list[str] = []
        self.cell: Position | None = None
        self.column = self.open_tables = 0
        self.is_in_row = self.is_invisible = False

    def handle_starttag(self, tag: str, attrs: Attributes) -> None:
        values = dict(attrs)
        is_hidden = "hidden" in values or bool(HIDDEN.search(values.get("style") or ""))
        if tag in self.hiding[:1]:
            self.hiding.append(tag)
        elif is_hidden and tag in CONTAINERS and not self.hiding:
            self.hiding = [tag]
            self.hides_text = self.cell is not None
        if tag == "table":
            self.tables_seen += 1
            self.inline_depth += bool(self.inline_depth or (self.cell and self.tables_seen in self.inline))
        if self.inline_depth and tag in CELLS | ROW_ENDS:
            self.texts.append(BREAK)
        else:
            self.start_element(tag, values, is_hidden=is_hidden)

    def start_element(self, tag: str, values: dict[str, str | None], *, is_hidden: bool) -> None:
        self.boundary(tag)
        if tag in INVISIBLE:
            self.is_invisible = True
        elif tag == "table":
            self.open_tables += 1
        elif tag == "tr" or (tag in CELLS and not self.is_in_row):
            self.add_row([])
            self.is_in_row = True
            self.column = 0
            if is_hidden or self.hiding:
                self.grid.hidden_rows.add(len(self.grid.rows) - 1)
        if tag in CELLS:
            self.start_cell(span_of(values.get("rowspan")), span_of(values.get("colspan")))
            if is_hidden:
                self.grid.hidden_columns.add(self.column - 1)

    def handle_endtag(self, tag: str) -> None:
        if tag in self.hiding[:1]:
            self.hiding.pop()
        if self.inline_depth and tag in CELLS | ROW_ENDS:
            self.inline_depth -= tag == "table"
            self.texts.append(BREAK)
            return
        self.boundary(tag)
        if tag in INVISIBLE:
            self.is_invisible = False
        elif tag == "table":
            self.open_tables = max(self.open_tables - 1, 0)

    def handle_data(self, data: str) -> None:
        if not (self.is_invisible or (self.hiding and self.hides_text)):
            self.texts.append(data)

    def boundary(self, tag: str) -> None:
        if tag in BLOCKS and self.cell:
            self.texts.append(BREAK)
        elif tag in BLOCKS or tag in CELLS or tag in ROW_ENDS:
            self.store_text()
        if tag in ROW_ENDS:
            self.is_in_row = False
        if tag == "table":  # no cell reaches into another table
            self.covered.clear()

    def store_text(self) -> None:
        text = text_of(self.texts)
        value = Fault(LOST) if not self.is_unicode and lost_letters(text) else judged(text)
        if text and self.cell:
            if self.cell[1] >= MAX_COLUMNS:
                raise too_many_columns()
            self.grid.put(*self.cell, value)
        elif text and not self.is_in_row:
            self.add_row([value])
        self.texts = []
        self.cell = None
        self.hides_text = False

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
