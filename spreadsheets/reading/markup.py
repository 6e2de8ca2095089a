"""Reads the appearance of XLSX and ODS sheets, which calamine does not report, in one streaming pass each."""

import posixpath
import re
import zipfile
from collections.abc import Callable
from contextlib import suppress
from decimal import Decimal
from xml.parsers import expat

from persian.digits import to_latin
from spreadsheets.reading.cells import ERROR, UNCOMPUTED, Fault
from spreadsheets.reading.formats import BUILT_IN, Appearance, NumberFormat, number_format, unit_words
from spreadsheets.reading.limits import ABOVE, CHUNK, MAX_COLUMNS, MAX_ROWS, damaged

Attributes = dict[str, str]
NOTABLE = re.compile(rb"<(?:\w+:)?f[ >/]|\bt=[\"']e[\"']|\bhidden=|\boutlineLevel=[\"'][1-7]")
REFERENCE = re.compile(r"([A-Z]+)(\d+)")
TRUE = ("1", "true")


def parse(
    archive: zipfile.ZipFile,
    part: str,
    start: Callable[[str, Attributes], None],
    end: Callable[[str], None] | None = None,
    text: Callable[[str], None] | None = None,
) -> None:
    """Stream one XML part to the handlers. Element names come without their prefix."""

    def refuse(*_declaration: object) -> None:
        raise damaged()

    parser = expat.ParserCreate()
    parser.buffer_text = True
    parser.StartDoctypeDeclHandler = refuse
    parser.StartElementHandler = lambda name, attributes: start(name.rpartition(":")[2], attributes)
    if end:
        parser.EndElementHandler = lambda name: end(name.rpartition(":")[2])
    parser.CharacterDataHandler = text
    with archive.open(part) as stream:
        parser.ParseFile(stream)


def elements(archive: zipfile.ZipFile, part: str) -> list[tuple[str, Attributes]]:
    found: list[tuple[str, Attributes]] = []
    parse(archive, part, lambda name, attributes: found.append((name, attributes)))
    return found


def sheet_parts(archive: zipfile.ZipFile) -> dict[str, str]:
    """XLSX: the archive member of each sheet, by the sheet's name."""
    links = {one["Id"]: one["Target"] for _name, one in elements(archive, "xl/_rels/workbook.xml.rels") if "Id" in one}
    parts = {}
    for name, sheet in elements(archive, "xl/workbook.xml"):
        if name == "sheet":
            target = links.get(next((value for key, value in sheet.items() if key.endswith(":id")), ""), "")
            path = target if target.startswith("xl/") else posixpath.join("xl", target)
            parts[sheet["name"]] = posixpath.normpath(path).lstrip("/")
    return parts


def cell_formats(archive: zipfile.ZipFile) -> dict[str, NumberFormat]:
    """XLSX: the formats that change what a number means, by the index of the cell style."""
    styles: list[str] = []
    codes = {str(number): code for number, code in BUILT_IN.items()}
    is_cell_style = False
    with suppress(KeyError):  # a workbook may have no styles
        for name, attributes in elements(archive, "xl/styles.xml"):
            if name == "numFmt" and not styles:
                codes[attributes["numFmtId"]] = attributes["formatCode"]
            elif name in ("cellXfs", "cellStyleXfs"):
                is_cell_style = name == "cellXfs"
            elif name == "xf" and is_cell_style:
                styles.append(attributes.get("numFmtId", "0"))
    parsed = {number: number_format(code) for number, code in codes.items()}
    return {str(index): found for index, number in enumerate(styles) if (found := parsed.get(number))}


def crossed_out_styles(archive: zipfile.ZipFile) -> set[str]:
    """XLSX: the indexes of the cell styles whose font has a line through it."""
    fonts: list[bool] = []
    styles: list[str] = []
    section = ""
    with suppress(KeyError):  # a workbook may have no styles
        for name, attributes in elements(archive, "xl/styles.xml"):
            if name in ("fonts", "cellStyleXfs", "cellXfs", "dxfs"):
                section = name
            elif name == "font" and section == "fonts":
                fonts.append(False)
            elif name == "strike" and section == "fonts" and fonts:
                fonts[-1] = attributes.get("val", "1") in TRUE
            elif name == "xf" and section == "cellXfs":
                styles.append(attributes.get("fontId", "0"))
    crossed_out = {str(index) for index, has_line in enumerate(fonts) if has_line}
    return {str(index) for index, font in enumerate(styles) if font in crossed_out}


def xlsx_appearance(archive: zipfile.ZipFile, part: str) -> Appearance:
    sheet = XlsxSheet(cell_formats(archive), crossed_out_styles(archive))
    if sheet.styles or sheet.crossed_out_styles or is_notable(archive, part):
        parse(archive, part, sheet.start, sheet.end, sheet.text)
    return sheet.appearance


def is_notable(archive: zipfile.ZipFile, part: str) -> bool:
    """Whether the sheet has a formula, an error, a group or something hidden; far cheaper than parsing it."""
    with archive.open(part) as stream:
        before = b""
        while chunk := stream.read(CHUNK):
            if NOTABLE.search(before + chunk):
                return True
            before = chunk[-20:]
    return False


class XlsxSheet:
    def __init__(self, styles: dict[str, NumberFormat], crossed_out_styles: set[str]) -> None:
        self.styles = styles
        self.crossed_out_styles = crossed_out_styles
        self.appearance = Appearance()
        self.row = self.column = -1
        self.cell: Attributes = {}
        self.value = ""
        self.has_formula = False
        self.in_value = False

    def start(self, name: str, attributes: Attributes) -> None:
        if name == "c":
            found = REFERENCE.fullmatch(attributes.get("r", ""))
            self.column = column_index(found[1]) if found else self.column + 1
            self.cell = attributes
            self.value = ""
            self.has_formula = False
        elif name == "v":
            self.in_value = True
        elif name == "f":
            self.has_formula = True
        elif name == "row":
            self.row, self.column = int(attributes.get("r", self.row + 2)) - 1, -1
            if attributes.get("hidden") in TRUE:
                self.appearance.hidden_rows.add(self.row)
            if level := int(attributes.get("outlineLevel", 0)):
                self.appearance.levels[self.row] = level
        elif name == "col" and attributes.get("hidden") in TRUE:
            first, last = max(int(attributes["min"]), 1), min(int(attributes["max"]), MAX_COLUMNS)
            self.appearance.hidden_columns.update(range(first - 1, last))

    def text(self, text: str) -> None:
        if self.in_value:
            self.value += text

    def end(self, name: str) -> None:
        self.in_value = False
        if name != "c":
            return
        position = (self.row, self.column)
        kind = self.cell.get("t", "n")
        has_value = bool(self.value) or kind == "inlineStr"
        if has_value and self.cell.get("s", "0") in self.crossed_out_styles:
            self.appearance.crossed_out.add(position)
        if kind == "e":
            self.appearance.faults[position] = Fault(ERROR, self.value[:20])
        elif kind == "n" and not self.value and self.has_formula:
            self.appearance.faults[position] = Fault(UNCOMPUTED)
        elif kind == "n" and self.value and (found := self.styles.get(self.cell.get("s", "0"))):
            self.appearance.formats[position] = found


def column_index(letters: str) -> int:
    number = 0
    for letter in letters:
        number = number * 26 + ord(letter) - ord("A") + 1
    return number - 1


def ods_appearances(archive: zipfile.ZipFile) -> dict[str, Appearance]:
    """ODS: all sheets, by name. A cell holds the text that it shows, so no format has to be parsed."""
    book = OdsBook()
    parse(archive, "content.xml", book.start, book.end, book.text)
    return book.sheets


class OdsBook:
    CELLS = ("table-cell", "covered-table-cell")

    def __init__(self) -> None:
        self.sheets: dict[str, Appearance] = {}
        self.sheet = Appearance()
        self.row = self.column = self.defined_columns = self.level = 0
        self.rows = range(0)
        self.repeated_rows = 1
        self.cell: Attributes = {}
        self.shown = ""
        self.in_comment = False
        self.style = ""
        self.crossed_out_styles: set[str] = set()

    def start(self, name: str, attributes: Attributes) -> None:
        is_hidden = attributes.get("table:visibility", "visible") != "visible"
        if name in self.CELLS:
            self.cell = attributes
            self.shown = ""
        elif name == "annotation":
            self.in_comment = True
        elif name == "table-row":
            self.repeated_rows = int(attributes.get("table:number-rows-repeated", 1))
            self.column = 0
            self.rows = range(self.row, min(self.row + self.repeated_rows, MAX_ROWS + ABOVE))
            self.sheet.hidden_rows.update(self.rows if is_hidden else ())
            self.sheet.levels.update(dict.fromkeys(self.rows if self.level else (), self.level))
        elif name == "table-row-group":
            self.level += 1
        elif name == "table-column":
            first = self.defined_columns
            self.defined_columns += max(int(attributes.get("table:number-columns-repeated", 1)), 1)
            self.sheet.hidden_columns.update(range(first, min(self.defined_columns, MAX_COLUMNS)) if is_hidden else ())
        elif name == "table":
            self.sheet = self.sheets[attributes.get("table:name", "")] = Appearance()
            self.row = self.defined_columns = 0
        elif name == "style":
            self.style = attributes.get("style:name", "")
        elif name == "text-properties" and attributes.get("style:text-line-through-style", "none") != "none":
            self.crossed_out_styles.add(self.style)

    def text(self, text: str) -> None:
        if not self.in_comment and len(self.shown) < 200:
            self.shown += text

    def end(self, name: str) -> None:
        if name in self.CELLS:
            self.end_cell()
        elif name == "annotation":
            self.in_comment = False
        elif name == "table-row":
            self.row += max(self.repeated_rows, 1)
        elif name == "table-row-group":
            self.level -= 1

    def end_cell(self) -> None:
        first = self.column
        self.column += max(int(self.cell.get("table:number-columns-repeated", 1)), 1)
        height, width = (int(self.cell.get(f"table:number-{way}-spanned", 1)) for way in ("rows", "columns"))
        if height > 1 or width > 1:
            self.sheet.merged.append(((self.row, first), (self.row + height - 1, first + width - 1)))
        if self.shown and self.cell.get("table:style-name") in self.crossed_out_styles:
            self.sheet.crossed_out.update((row, first) for row in self.rows)
        if self.cell.get("calcext:value-type") == "error":
            self.sheet.faults[self.row, first] = Fault(ERROR, self.shown.strip()[:20])
        elif found := self.shown_format():
            columns = range(first, min(self.column, MAX_COLUMNS))
            self.sheet.formats.update({(row, column): found for row in self.rows for column in columns})

    def shown_format(self) -> NumberFormat | None:
        kind = self.cell.get("office:value-type")
        shown = to_latin(self.shown.strip())
        if kind == "percentage":
            return NumberFormat("%", 2)
        if kind not in ("float", "currency") or re.search(r"\dE[-+]?\d", shown):
            return None
        if re.fullmatch(r"0\d{1,19}", shown, re.ASCII):
            return NumberFormat(width=len(shown))
        unit = unit_words(shown) or self.cell.get("office:currency", "")
        shift = shown_shift(Decimal(self.cell.get("office:value", 0)), shown)
        return NumberFormat(unit, shift) if unit or shift else None


def shown_shift(value: Decimal, shown: str) -> int:
    """-6 where 120000000 is shown as 120. Marks for thousands and decimals differ by language, so both are tried."""
    digits = re.search(r"\d[\d.,٫٬' \xa0]*", shown)
    groups = re.findall(r"\d+", digits[0]) if digits else []
    if not groups or abs(value) < 1000:
        return 0
    readings = [Decimal("".join(groups)), Decimal(f"{''.join(groups[:-1]) or 0}.{groups[-1]}")][: len(groups)]
    shifts = (0, -3, -6, -9, -12)
    return next((shift for shift in shifts if any(abs(abs(value).scaleb(shift) - one) <= 0.5 for one in readings)), 0)
