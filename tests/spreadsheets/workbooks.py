"""Workbooks with formats, merged cells, hidden rows and several sheets, as XLSX, ODS and XLS."""

import datetime as dt
import io
import struct
from dataclasses import dataclass, field
from xml.sax.saxutils import escape, quoteattr

from openpyxl import Workbook
from openpyxl.styles import Font
from openpyxl.utils import range_boundaries

from tests.filing.office_files import archive, old_office
from tests.spreadsheets.sheets import ODS_HEAD, ODS_TYPE

ODS_STYLES = (
    '<office:automatic-styles xmlns:style="urn:oasis:names:tc:opendocument:xmlns:style:1.0">'
    '<style:style style:name="ce1"><style:text-properties style:text-line-through-style="solid"/></style:style>'
    "</office:automatic-styles>"
)
SPAN = ' table:number-rows-spanned="{}" table:number-columns-spanned="{}"'


@dataclass(frozen=True)
class Formatted:
    """A number with its format code, and the text that it shows."""

    value: float
    code: str
    shown: str


def percent(number):
    return Formatted(number / 100, "0.0%", f"{number}%")


@dataclass
class Page:
    """A sheet. ``merged``: ranges such as ``A1:C1``; ``hidden``, ``grouped``, ``crossed_out``: row numbers.

    ``hidden_columns``: their letters, for XLSX only.
    """

    rows: list
    name: str = "Sheet1"
    merged: list = field(default_factory=list)
    hidden: list = field(default_factory=list)
    is_visible: bool = True
    grouped: list = field(default_factory=list)
    hidden_columns: str = ""
    crossed_out: list = field(default_factory=list)


def as_xlsx(*pages):
    book = Workbook()
    book.remove(book.active)
    for page in pages:
        sheet = book.create_sheet(page.name)
        sheet.sheet_state = "visible" if page.is_visible else "hidden"
        for number, row in enumerate(page.rows, 1):
            for column, value in enumerate(row, 1):
                cell = sheet.cell(number, column, value.value if isinstance(value, Formatted) else value)
                if isinstance(value, Formatted):
                    cell.number_format = value.code
                if number in page.crossed_out:
                    cell.font = Font(strike=True)
            sheet.row_dimensions[number].hidden = number in page.hidden
            sheet.row_dimensions[number].outlineLevel = int(number in page.grouped)
        for letter in page.hidden_columns:
            sheet.column_dimensions[letter].hidden = True
        for cells in page.merged:
            sheet.merge_cells(cells)
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def as_ods(*pages):
    tables = "".join(f"<table:table table:name={quoteattr(page.name)}>{ods_rows(page)}</table:table>" for page in pages)
    manifest = (
        '<manifest:manifest xmlns:manifest="urn:oasis:names:tc:opendocument:xmlns:manifest:1.0">'
        f'<manifest:file-entry manifest:full-path="/" manifest:media-type="{ODS_TYPE}"/></manifest:manifest>'
    )
    head = ODS_HEAD.replace("<office:body>", f"{ODS_STYLES}<office:body>")
    content = f"{head}{tables}</office:spreadsheet></office:body></office:document-content>"
    return archive(("mimetype", ODS_TYPE), ("META-INF/manifest.xml", manifest), ("content.xml", content))


def ods_rows(page):
    spans = {
        (
            top,
            left,
        ): SPAN.format(bottom - top + 1, right - left + 1)
        for left, top, right, bottom in map(range_boundaries, page.merged)
    }
    for number in page.crossed_out:
        spans[number, 1] = spans.get((number, 1), "") + ' table:style-name="ce1"'
    return "".join(
        "<table:table-row-group>" * (number in page.grouped)
        + ('<table:table-row table:visibility="filter">' if number in page.hidden else "<table:table-row>")
        + "".join(ods_cell(value, spans.get((number, column), "")) for column, value in enumerate(row or [None], 1))
        + "</table:table-row>"
        + "</table:table-row-group>" * (number in page.grouped)
        for number, row in enumerate(page.rows, 1)
    )


def ods_cell(value, span):
    if value in (None, ""):
        return f"<table:table-cell{span}/>"
    if isinstance(value, Formatted):
        kind = f'"{"percentage" if value.code.endswith("%") else "float"}" office:value="{value.value}"'
        value = value.shown
    elif isinstance(value, dt.date):
        kind = f'"date" office:date-value="{value.isoformat()}"'
    elif isinstance(value, dt.time):
        kind = f'"time" office:time-value="{value:PT%HH%MM%SS}"'
    else:
        kind = '"string"' if isinstance(value, str) else f'"float" office:value="{value}"'
    return f"<table:table-cell{span} office:value-type={kind}><text:p>{escape(str(value))}</text:p></table:table-cell>"


def as_xls(*pages):
    """BIFF8, with the records that hold values, formats, hidden rows and merged cells."""
    cells = [value for page in pages for row in page.rows for value in row]
    codes = ["General", "yyyy-mm-dd h:mm", *dict.fromkeys(one.code for one in cells if isinstance(one, Formatted))]
    start = record(0x0809, struct.pack("<2H12x", 0x0600, 0x0005)) + record(0x0042, struct.pack("<H", 1200))
    for index, code in enumerate(codes):
        start += record(0x041E, struct.pack("<H", 164 + index) + wide(code, "H"))
    start += b"".join(record(0x00E0, struct.pack("<2H16x", 0, 164 + index)) for index in range(len(codes)))
    # The fifth font has the index 5, and the style after the formats' uses it.
    start += b"".join(record(0x0031, struct.pack("<2H12x", 200, options)) for options in (0, 0, 0, 0, 0x08))
    start += record(0x00E0, struct.pack("<2H16x", 5, 164))
    sheets = [xls_sheet(page, codes) for page in pages]
    offset = len(start) + sum(12 + 2 * len(page.name) for page in pages) + 4
    for page, sheet in zip(pages, sheets, strict=True):
        start += record(0x0085, struct.pack("<I2B", offset, not page.is_visible, 0) + wide(page.name, "B"))
        offset += len(sheet)
    return old_office("Workbook", content=start + record(0x000A, b"") + b"".join(sheets))


def xls_sheet(page, codes):
    data = record(0x0809, struct.pack("<2H12x", 0x0600, 0x0010))
    data += b"".join(record(0x0208, struct.pack("<H10xI", number - 1, 0x20)) for number in page.hidden)
    data += b"".join(record(0x0208, struct.pack("<H10xI", number - 1, 1)) for number in page.grouped)
    for number, row in enumerate(page.rows):
        text_style = len(codes) if number + 1 in page.crossed_out else 0
        data += b"".join(xls_cell(number, column, value, codes, text_style) for column, value in enumerate(row))
    for left, top, right, bottom in map(range_boundaries, page.merged):
        data += record(0x00E5, struct.pack("<5H", 1, top - 1, bottom - 1, left - 1, right - 1))
    return data + record(0x000A, b"")


def xls_cell(row, column, value, codes, text_style=0):
    if value in (None, ""):
        return b""
    if isinstance(value, str):
        return record(0x0204, struct.pack("<3H", row, column, text_style) + wide(value, "H"))
    style = 0
    if isinstance(value, Formatted):
        style, value = codes.index(value.code), value.value
    elif isinstance(value, dt.datetime):
        style, value = 1, (value - dt.datetime(1899, 12, 30)) / dt.timedelta(days=1)
    return record(0x0203, struct.pack("<3Hd", row, column, style, value))


def record(kind, data):
    return struct.pack("<2H", kind, len(data)) + data


def wide(text, length):
    return struct.pack(f"<{length}B", len(text), 1) + text.encode("utf-16-le")


WRITERS = {"xlsx": as_xlsx, "ods": as_ods, "xls": as_xls}
