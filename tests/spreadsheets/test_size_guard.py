"""The size guard sees every way of writing a cell, and no text makes it or the number formats slow.

The inputs of ``hangs`` take under a second in linear time, and hours in quadratic time.
"""

import datetime as dt
import io

import pytest
from django.core.exceptions import ValidationError
from openpyxl import Workbook

from spreadsheets.reading import limits
from spreadsheets.reading.formats import number_format
from spreadsheets.reading.limits import MAX_ROWS, refuse_hostile, refuse_repeats
from spreadsheets.reading.workbooks import Book
from tests.support.costly_files import far_cell, with_number_format, workbook

hangs = pytest.mark.timeout(60)


def refusal(content):
    with pytest.raises(ValidationError) as caught:
        refuse_hostile(content, "a.xlsx")
    return caught.value.messages


@pytest.mark.parametrize("prefix", ["", "x:", "main.1:"])
def test_far_cells_are_seen_under_any_prefix(prefix):
    assert refusal(far_cell("ZZ1000", prefix)) == limits.too_many_columns().messages
    assert refusal(far_cell("A99999", prefix)) == limits.too_many_rows(far_row=99999).messages
    refuse_hostile(far_cell("BZ20000", prefix), "a.xlsx")


@pytest.mark.parametrize("tag", ["<c r='ZZ1'>", '<c\nr="ZZ1">', f'<c s="{"0" * 500}" r="ZZ1" t="n"{" " * 500}>'])
def test_far_cell_is_seen_in_any_spelling(tag):
    assert refusal(workbook(f"<row>{tag}<v>1</v></c></row>")) == limits.too_many_columns().messages


@pytest.mark.parametrize("cell", ['<x:c r="ZZ99999" s="1"/>', '<x:c r="ZZ99999" s="1"></x:c>'])
def test_empty_far_cell_passes(cell):
    refuse_hostile(workbook(f"<x:row>{cell}</x:row>", prefix="x:"), "a.xlsx")


def test_prefixed_rows_are_counted_once():
    row = "<x:row></x:row>"

    refuse_hostile(workbook(row * MAX_ROWS, prefix="x:"), "a.xlsx")
    assert refusal(workbook(row * 2 * MAX_ROWS, prefix="x:")) == limits.too_many_rows(far_row=2 * MAX_ROWS).messages


def test_prefixed_texts_are_counted(monkeypatch):
    monkeypatch.setattr(limits, "MAX_STRINGS", 2)

    refuse_hostile(workbook("", parts={"xl/sharedStrings.xml": "<x:si></x:si>" * 2}), "a.xlsx")
    assert refusal(workbook("", parts={"xl/sharedStrings.xml": "<x:si></x:si>" * 3}))


@hangs
@pytest.mark.parametrize("piece", ["<c ", "<x:c ", 'r="ZZ99999" ', "<", "a:c "])
def test_unclosed_tags_pass_the_guard(piece):
    refuse_hostile(workbook('<c r="ZZ99999"/><c ' + piece * (1_000_000 // len(piece))), "a.xlsx")


@hangs
@pytest.mark.parametrize("piece", [b'number-rows-repeated="99" ', b'<a number-rows-repeated="99">'])
def test_unclosed_repeats_pass_the_guard(piece):
    refuse_repeats(piece * 200_000)


@hangs
@pytest.mark.parametrize("piece", ["[$", "["])
def test_unclosed_format_is_none(piece):
    assert number_format(piece * 500_000) is None


def test_cell_in_unclosed_format_is_plain():
    assert Book(with_number_format("[$" * 10)).grid("S1").rows == [[5]]


@hangs
def test_old_days_are_sought_only_among_values():
    book = Workbook()
    book.active["A1"] = dt.time()
    book.active["XFD1048576"].number_format = "0"
    out = io.BytesIO()
    book.save(out)

    assert list(Book(out.getvalue()).rows("Sheet")) == [[dt.time()]]
