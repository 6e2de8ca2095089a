"""The text of every cell in a file, for comparing two files. Headings and formats play no part."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from persian.encodings import decoded
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.delimited import text_rows
from spreadsheets.reading.table import BOOKS, faults_told
from spreadsheets.reading.workbooks import Book


class CellTexts(NamedTuple):
    """``rows`` has no empty cell or row. ``size`` counts the characters, plus one for every cell and row."""

    rows: list[list[str]]
    size: int


@faults_told()
def read_cell_texts(content: bytes, *, max_size: int | None = None) -> CellTexts | None:
    """All visible sheets in order; None once they exceed ``max_size``. Raises ValidationError for a damaged file."""
    rows = []
    size = 0
    for row in read_rows(content):
        size += 1 + len(row)
        if max_size is not None and size > max_size:
            return None
        texts = [text for cell in row if (text := cell_text(cell))]
        size += sum(map(len, texts))
        if texts:
            rows.append(texts)
    return CellTexts(rows, size) if max_size is None or size <= max_size else None


def read_rows(content: bytes) -> Iterable[Any]:
    if not content.startswith(BOOKS):
        return text_rows(decoded(content))
    book = Book(content)
    return (row for name in book.sheets for row in book.rows(name))
