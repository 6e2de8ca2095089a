"""Responsive tables: label each cell with its column, so that rows become cards on a phone.

A template writes ``{% table %}`` around a head and rows of plain cells. What they all need is added here: the roles,
without which a screen reader no longer hears a table, and for each cell the class and the name of its column.
"""

import re
from re import Match

from django.utils.html import format_html_join
from django.utils.safestring import SafeString

HEAD = re.compile(r"<th\b([^>]*)>(.*?)</th>", re.DOTALL)
PART = re.compile(r"<(/?table|tbody|tfoot|tr|th|td)\b([^>]*)>")
CLASS = re.compile(r' class="[^"]*"')
SPAN = re.compile(r'colspan="(\d+)"')
QUOTE = '"'


class Column:
    """The attributes shared by a column's cells."""

    def __init__(self, attributes: str, head: str) -> None:
        look = CLASS.search(attributes)
        words = next((" ".join(text.split()) for text in re.split(r"<[^>]*>", head) if text.strip()), "")
        self.look = look[0] if look else ""
        self.name = f' data-label="{words.replace(QUOTE, "&quot;")}"' if words else ""
        self.plain_cell = self.cell("")

    def cell(self, attributes: str) -> str:
        look = "" if " class=" in attributes else self.look
        name = "" if "colspan=" in attributes or "data-label=" in attributes else self.name
        return f'<td role="cell"{look}{name}{attributes}>'

    def row_head(self, attributes: str) -> str:
        look = "" if " class=" in attributes else self.look
        scope = "" if " scope=" in attributes else ' scope="row"'
        return f'<th{scope} role="rowheader"{look}{attributes}>'


NAMELESS = Column("", "")


class Rows:
    """Adds attributes to each tag of a table's body, tracking the current column."""

    def __init__(self, columns: list[Column]) -> None:
        self.columns = columns
        self.place = 0
        self.tables_inside = 0

    def complete(self, part: Match[str]) -> str:
        name = part[1]
        attributes = part[2]
        if name.endswith("table"):
            self.tables_inside += 1 if name == "table" else -1
            return part[0]
        if self.tables_inside:
            return part[0]
        if name in {"td", "th"}:
            return self.complete_cell(name, attributes)
        self.place = 0
        return f'<{name} role="{"row" if name == "tr" else "rowgroup"}"{attributes}>'

    def complete_cell(self, name: str, attributes: str) -> str:
        column = self.columns[self.place] if self.place < len(self.columns) else NAMELESS
        span = SPAN.search(attributes) if attributes else None
        self.place += int(span[1]) if span else 1
        if name == "th":
            return column.row_head(attributes)
        return column.cell(attributes) if attributes else column.plain_cell


def table(content: SafeString, classes: str = "tbl", **attributes: str) -> SafeString:
    """``classes`` and ``attributes`` apply to the table element."""
    head, end, rows = content.partition("</thead>")
    columns = [Column(*column) for column in HEAD.findall(head)]
    head = head.replace("<thead", '<thead role="rowgroup"').replace("<tr", '<tr role="row"')
    head = re.sub(r"<th\b", '<th scope="col" role="columnheader"', head)
    given = {"class": classes, "role": "table", **attributes}
    said = format_html_join("", ' {}="{}"', (pair for pair in given.items() if pair[1]))
    return SafeString(f"<table{said}>{head}{end}{PART.sub(Rows(columns).complete, rows)}</table>")
