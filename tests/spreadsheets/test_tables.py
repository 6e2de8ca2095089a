"""One reader for every list: formats, encodings, where the heads are, which rows are none, what a cell hides."""

import struct

import pytest
from django.core.exceptions import ValidationError
from django.utils import translation
from openpyxl import Workbook
from openpyxl.styles import Border, Side

from spreadsheets.reading.cells import LOST, Fault
from spreadsheets.reading.columns import Column, Columns
from spreadsheets.reading.limits import MAX_BYTES, MAX_ROWS, OLD_EXCEL, refuse_hostile
from tests.filing.office_files import old_office
from tests.spreadsheets.reading import read_table
from tests.spreadsheets.sheets import HEADS, ROWS, ods, text, xlsx

COLUMNS = [Column("name", "نام", ("نام شرکت", "Company")), Column("city", "شهر"), Column("phone", "تلفن", ("Mobile",))]


def read(content, name="a.xlsx", **more):
    refuse_hostile(content, name)
    return read_table(content, Columns(COLUMNS, **more))


def rows(table):
    return [list(cells.values()) for _number, cells in table.listed()]


X = "<table:table-cell><text:p>x</text:p></table:table-cell>"
ROW = "<table:table-row table:number-rows-repeated"
LIST = [HEADS, *ROWS]
ARABIC = [[cell.replace("ی", "ي").replace("ک", "ك") for cell in row] for row in LIST]


@pytest.mark.parametrize(
    ("content", "name"),
    [
        (xlsx(LIST), "a.xlsx"),
        (ods(LIST), "a.ods"),
        (text(LIST), "a.csv"),
        (text(LIST, encoding="utf-8-sig"), "a.csv"),
        (text(LIST, ";"), "a.csv"),
        (text(LIST, "\t"), "a.tsv"),
        (text(LIST, "\t", "utf-16"), "a.txt"),  # "Unicode text"
        (text(LIST, ";", before="sep=;\r\n"), "a.csv"),
        (text(LIST, "|", before='"sep=|"\r\n'), "a.csv"),
        (text(LIST, before="فهرست اعضا، ۱۴۰۳\r\n\r\n"), "a.csv"),
    ],
)
def test_a_list_is_read_in_every_format_in_which_offices_save_it(content, name):
    assert rows(read(content, name)) == ROWS


def test_a_text_of_persian_windows_is_read():
    table = read(text(ARABIC, encoding="cp1256"), "a.csv")

    assert (table.names, rows(table)[0][1:]) == (["name", "city", "phone"], ["اهواز", "09161234567"])


def second_sheet():
    book = Workbook()
    book.active.append(["راهنما"])
    book.active = book.create_sheet("فهرست")
    hidden = book.create_sheet("کهنه")
    for row in [HEADS, ["پنهان", "", ""]]:
        hidden.append(row)
    hidden.sheet_state = "hidden"
    return xlsx(LIST, book=book)


def borders(sheet):
    for row in range(1, 9):
        for column in range(1, 79):
            sheet.cell(row, column).border = Border(bottom=Side("thin"))


@pytest.mark.parametrize(
    ("content", "first"),
    [
        (xlsx([["فهرست اعضا"], [], *LIST]), 4),
        (xlsx([[None], *LIST]), 3),
        (xlsx([["فهرست اعضا"], *LIST], lambda sheet: sheet.merge_cells("A1:C1")), 3),
        (xlsx(LIST, borders), 2),
        (second_sheet(), 2),
        (xlsx([HEADS, ROWS[0], [], ROWS[1], [], ["جمع", None, 2]]), 2),
        (xlsx([HEADS, ROWS[0], HEADS, ROWS[1]]), 2),
    ],
)
def test_the_list_is_found_wherever_it_stands_and_other_rows_are_none(content, first):
    table = read(content)

    assert (rows(table), table.rows[0][0]) == (ROWS, first)


def test_rows_that_were_passed_over_are_named():
    table = read(xlsx([HEADS, ROWS[0], HEADS, ["جمع", None, 1]]))

    assert [number for number, _why in table.passed] == [3, 4]


def test_a_firm_whose_name_is_a_word_of_sums_is_a_row():
    assert len(read(xlsx([HEADS, ["مجموع", "اهواز", "06133330000"]])).rows) == 1


def test_columns_are_known_by_all_spellings_and_what_is_unknown_is_named():
    heads = ["ردیف", "نام‌شركت :", "سمت", "شهر (محل کار)", "mobile"]
    table = read(xlsx([heads, [1, "کارون", "مدیر", "اهواز", "09161234567"], [2, None, None, None, None]]))

    assert table.names == ["passed over", "name", None, "city", "phone"]
    assert (table.unread, table.unknown) == (["ردیف", "سمت"], ["سمت"])
    assert rows(table) == [["کارون", "اهواز", "09161234567"]]  # a row with nothing but its number is none


def test_what_a_person_matched_by_hand_counts():
    table = read(xlsx([["عنوان", "شهر"], ["کارون", "اهواز"]]), matched={"عنوان": "name"})

    assert table.names == ["name", "city"]


def merged(sheet):
    sheet.merge_cells("B2:B3")


def cell(value):
    return lambda sheet: sheet.cell(2, 2, value)


@pytest.mark.parametrize(
    ("content", "name", "place", "words"),
    [
        (xlsx(LIST, merged), "a.xlsx", (1, 1), "merged"),
        (xlsx(LIST, cell("=A2")), "a.xlsx", (0, 1), "with no result"),
        (xlsx(LIST, cell("#N/A")), "a.xlsx", (0, 1), "error"),
        (text([HEADS, ["a", "#REF!", "1"]]), "a.csv", (0, 1), "error"),
        (text([HEADS, ["a", "b", "9.16E+09"]]), "a.csv", (0, 2), "shortened"),
        (text([HEADS, ["a", "b", "#####"]]), "a.csv", (0, 2), "shortened"),
        (xlsx([HEADS, ["a", "b", 6037991234567890.0]]), "a.xlsx", (0, 2), "shortened"),
        (text([HEADS, ["????? ???", "b", "1"]]), "a.csv", (0, 0), "lost"),
    ],
)
def test_a_cell_that_cannot_be_believed_names_its_cause(content, name, place, words):
    row, column = place
    fault = read(content, name).rows[row][1][column]

    assert isinstance(fault, Fault)
    with translation.override("en"):
        assert words in fault.refusal().messages[0]


def test_a_number_that_programs_wrote_out_is_whole():
    table = read(text([HEADS, ["a", "10007100014.0", "9.161234567E+9"]]), "a.csv")

    assert rows(table) == [["a", "10007100014", "9161234567"]]


@pytest.mark.parametrize(
    ("content", "name"),
    [
        (b"", "a.csv"),
        (text([HEADS]), "a.csv"),
        (b"\r\n\r\n", "a.csv"),
        (text([HEADS, ['"a', "b"]]), "a.csv"),
        (b"<html><table></table></html>", "a.xls"),
        (b"\xd0\xcf\x11\xe0 nothing", "a.xls"),
        (b"PK\x03\x04 nothing", "a.xlsx"),
        (b"%PDF-1.7", "a.pdf"),
        (b"a" * (MAX_BYTES + 1), "a.csv"),
        (text([["نام"]] * (MAX_ROWS * 4 + 1)), "a.csv"),
        (xlsx([["نام"], *[["x"]] * 3], lambda sheet: sheet.cell(MAX_ROWS + 200, 1, "x")), "a.xlsx"),
        (xlsx(LIST, lambda sheet: sheet.cell(2, 90, "x")), "a.xlsx"),
        (ods(LIST, f'{ROW}="900000">{X}</table:table-row>'), "a.ods")
    ],
)  # fmt: skip
def test_what_is_no_list_or_too_long_is_refused(content, name):
    with pytest.raises(ValidationError):
        read(content, name)


@pytest.mark.parametrize(("row", "column"), [(65_535, 0), (1, 255)])
def test_a_far_cell_of_an_old_workbook_is_refused_before_it_is_read(row, column):
    """The record of a text, as XLS holds it. Its reader would make room for every cell before this one."""
    cell = struct.pack("<HHHHHI", 0x00FD, 10, row, column, 15, 0)
    refuse_hostile(OLD_EXCEL + bytes(8) + struct.pack("<HHHHHI", 0x00FD, 10, 2, 3, 15, 0), "a.xls")

    with pytest.raises(ValidationError):
        refuse_hostile(OLD_EXCEL + bytes(8) + cell, "a.xls")


def test_cells_of_an_old_workbook_are_looked_at_record_by_record():
    """What looks like a far cell inside a text is none."""
    far, near = (struct.pack("<HHHHHI", 0x00FD, 10, row, 3, 15, 0) for row in (65_535, 2))
    text = struct.pack("<HH", 0x00FC, len(far)) + far

    refuse_hostile(old_office("Workbook", content=near + text + near), "a.xls")
    with pytest.raises(ValidationError):
        refuse_hostile(old_office("Workbook", content=near + text + far), "a.xls")


def test_the_empty_end_of_an_ods_costs_nothing():
    end = f'{ROW}="1048573"><table:table-cell table:number-columns-repeated="16384"/></table:table-row>'

    assert rows(read(ods(LIST, end), "a.ods")) == ROWS


def test_units_and_numbers_under_the_heads_belong_to_them():
    heads = ["نام", "بودجه", "کارکنان"]
    for below in (["", "(میلیون ریال)", "نفر"], ["", "میلیون ریال", "نفر"]):
        table = read(xlsx([["فهرست"], heads, below, [1.0, 2.0, 3.0], ["کارون", 12, 7]]))

        assert table.heads == ["نام", "بودجه (میلیون ریال)", "کارکنان (نفر)"]
        assert (table.names, table.head_row) == (["name", None, None], 2)
        assert ([number for number, _why in table.passed], rows(table)) == ([3, 4], [["کارون"]])


def test_a_firm_right_under_the_heads_is_no_unit():
    for first in (["(شرکت) نفر", "اهواز", "1"], ["نفر", "اهواز", None], ["1", "2", "4"]):
        assert len(read(xlsx([HEADS, first])).rows) == 1


def test_a_jalali_day_that_libreoffice_took_for_an_old_one_is_as_it_was_typed():
    """It keeps ``1403-02-26`` as days before 1900, and so saves it."""

    def old_day(sheet):
        sheet["B2"], sheet["B2"].number_format = -181459, "yyyy-mm-dd"

    assert rows(read(xlsx(LIST, old_day)))[0] == ["کارون", "1403/02/26", "09161234567"]


def test_a_list_whose_letters_were_all_lost_says_so():
    with pytest.raises(ValidationError) as refusal:
        read(text([["???", "???", "????"], ["??", "??", "1"]]), "a.csv")

    assert refusal.value.messages == [str(LOST)]
