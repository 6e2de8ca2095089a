"""Rows into a file: XLSX and CSV, streaming. Reading: ``spreadsheets.reading``."""

import csv
import io
from contextlib import ExitStack
from itertools import chain, islice
from tempfile import TemporaryFile

from django.utils.translation import get_language

from spreadsheets.export.spreadsheets import BYTE_ORDER_MARK, FORMULA_STARTS, escaped, unescaped

CONTENT_TYPES = {
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "csv": "text/csv; charset=utf-8",
}
TEXT, WHOLE_NUMBER = "@", "#,##0"
MEASURED, NARROWEST, WIDEST = 100, 8, 50  # rows, and signs of a column
NO_TITLE = dict.fromkeys(map(ord, "[]:*?/\\"), " ")  # signs that the name of a sheet may not have


def csv_lines(rows):
    """Chunks of text, a hundred rows in each."""
    yield BYTE_ORDER_MARK
    rows = iter(rows)
    while some := list(islice(rows, 100)):
        out = io.StringIO()
        csv.writer(out).writerows([escaped(cell) for cell in row] for row in some)
        yield out.getvalue()


def made_file(rows, ending, title):
    """A temporary file that is open at its start. Memory does not grow with the number of rows."""
    return xlsx_file(rows, title) if ending == "xlsx" else csv_file(rows)


def csv_file(rows):
    with ExitStack() as closed_on_failure:
        out = closed_on_failure.enter_context(TemporaryFile())
        for chunk in csv_lines(rows):
            out.write(chunk.encode())
        out.seek(0)
        closed_on_failure.pop_all()
    return out


def xlsx_file(rows, title):
    """A temporary file that is open at its start; every text is a string, so that none is a formula or loses a zero.

    As wide as its first rows need, with a head row that stays, and read as its language is.
    """
    import openpyxl  # noqa: PLC0415  (slow to import, needed for exports only)

    book = openpyxl.Workbook(write_only=True)
    sheet = book.create_sheet(title.translate(NO_TITLE)[:31])
    rows = iter(rows)
    with ExitStack() as closed_on_failure:
        out = closed_on_failure.enter_context(TemporaryFile())
        try:
            first = list(islice(rows, MEASURED))
            draw_frame(sheet, first)
            for row in chain(first, rows):
                sheet.append([formatted(openpyxl.cell.WriteOnlyCell(sheet, text)) for text in row])
        finally:  # also when a row fails: the library takes the file of its rows away only when it saves
            book.save(out)
        out.seek(0)
        closed_on_failure.pop_all()
    return out


def draw_frame(sheet, first):
    """Has to stand before the first row is written."""
    from openpyxl.utils import get_column_letter  # noqa: PLC0415  (as above)

    sheet.sheet_view.rightToLeft = get_language() == "fa"
    sheet.freeze_panes = "A2"
    for place, texts in enumerate(zip(*first, strict=True), 1):
        longest = max(
            len(line) for text in texts for line in (f"{text:,}" if isinstance(text, int) else text).split("\n")
        )
        column = sheet.column_dimensions[get_column_letter(place)]
        column.width = min(max(longest + 2, NARROWEST), WIDEST)
        column.number_format = WHOLE_NUMBER if isinstance(texts[-1], int) else TEXT


def formatted(cell):
    if not isinstance(cell.value, int):
        return as_string(cell)
    cell.number_format = WHOLE_NUMBER
    return cell


def as_string(cell):
    """Also after it was typed anew in a spreadsheet. What the way back would take for an escaped text is escaped."""
    if unescaped(cell.value) != cell.value:
        cell.value = escaped(cell.value)
    cell.data_type, cell.number_format = "s", TEXT
    if cell.value.startswith(FORMULA_STARTS):
        cell.quotePrefix = True
    return cell
