"""Reads the appearance of XLS sheets, which calamine does not report, from the workbook's records."""

import struct

from spreadsheets.reading.cells import ERROR, Fault
from spreadsheets.reading.formats import BUILT_IN, Appearance, NumberFormat, number_format
from spreadsheets.reading.limits import MAX_COLUMNS, old_records

BOUNDSHEET = 0x0085
FORMAT = 0x041E
FONT = 0x0031
XF = 0x00E0
ROW = 0x0208
COLINFO = 0x007D
FORMULA = 0x0006
NUMBER = 0x0203
RK = 0x027E
MULRK = 0x00BD
LABEL = 0x0204
LABELSST = 0x00FD
BOOLERR = 0x0205
ERRORS = {0x00: "#NULL!", 0x07: "#DIV/0!", 0x0F: "#VALUE!", 0x17: "#REF!", 0x1D: "#NAME?", 0x24: "#NUM!", 0x2A: "#N/A"}
HIDDEN_ROW = 0x20
OUTLINE_LEVEL = 0x07
STRIKEOUT = 0x08
UNUSED_FONT = 4  # the format leaves this index out


def xls_appearances(stream: bytes) -> list[Appearance]:
    """One for each sheet, in the workbook's order."""
    formats = {number: number_format(code) for number, code in BUILT_IN.items()}
    styles: list[NumberFormat | None] = []
    sheets: dict[int, Appearance] = {}  # by the offset of their first record
    sheet = Appearance()
    fonts: list[bool] = []  # whether each has a line through it
    crossed_out_styles = set()
    for offset, kind, data in old_records(stream):
        sheet = sheets.get(offset, sheet)
        if kind == BOUNDSHEET:
            sheets[int.from_bytes(data[:4], "little")] = Appearance()
        elif kind == FORMAT and len(data) > 5:
            code = data[5:].decode("utf-16-le" if data[4] & 1 else "latin-1", errors="replace")
            formats[int.from_bytes(data[:2], "little")] = number_format(code)
        elif kind == FONT and len(data) > 2:
            if len(fonts) == UNUSED_FONT:
                fonts.append(False)
            fonts.append(bool(data[2] & STRIKEOUT))
        elif kind == XF:
            font = int.from_bytes(data[:2], "little")
            if font < len(fonts) and fonts[font]:
                crossed_out_styles.add(len(styles))
            styles.append(formats.get(int.from_bytes(data[2:4], "little")))
        elif len(data) >= 8:
            read_record(sheet, kind, data, styles)
            mark_crossed_out(sheet, kind, data, crossed_out_styles)
    return list(sheets.values())


def mark_crossed_out(sheet: Appearance, kind: int, data: bytes, crossed_out_styles: set[int]) -> None:
    row, column, style = struct.unpack_from("<3H", data)
    if kind in (LABEL, LABELSST, FORMULA, NUMBER, RK, MULRK) and style in crossed_out_styles:
        sheet.crossed_out.add((row, column))


def read_record(sheet: Appearance, kind: int, data: bytes, styles: list[NumberFormat | None]) -> None:
    row, column = struct.unpack_from("<2H", data)
    if kind == ROW and len(data) > 12 and data[12] & OUTLINE_LEVEL:
        sheet.levels[row] = data[12] & OUTLINE_LEVEL
    if kind == ROW and len(data) > 12 and data[12] & HIDDEN_ROW:
        sheet.hidden_rows.add(row)
    elif kind == COLINFO and len(data) > 8 and data[8] & 1:
        first, last = row, column
        sheet.hidden_columns.update(range(first, min(last + 1, MAX_COLUMNS)))
    elif kind == BOOLERR and data[7]:
        sheet.faults[row, column] = Fault(ERROR, ERRORS.get(data[6], "#N/A"))
    elif kind == FORMULA and data[6] == 2 and data[12:14] == b"\xff\xff":
        sheet.faults[row, column] = Fault(ERROR, ERRORS.get(data[8], "#N/A"))
    elif kind in (FORMULA, NUMBER, RK, MULRK):
        offsets = range(4, len(data) - 2, 6) if kind == MULRK else [4]
        for step, offset in enumerate(offsets):
            style = int.from_bytes(data[offset : offset + 2], "little")
            if style < len(styles) and (found := styles[style]):
                sheet.formats[row, column + step] = found
