"""Hostile files are refused before anything is parsed, with little work and little memory."""

import cProfile
import io
import zipfile

import pytest
from django.core.exceptions import ValidationError

from spreadsheets.reading import limits
from spreadsheets.reading.columns import Column, Columns
from spreadsheets.reading.limits import MAX_BYTES, MAX_ROWS, refuse_hostile
from tests.members.build_sheets import csv_bytes, firm_row, xlsx
from tests.spreadsheets.reading import read_table
from tests.support.processes import MEGABYTE, peak_memory

COLUMNS = Columns([Column("name", "نام بنگاه"), Column("city", "شهر")])
MOST_CALLS = 100_000  # parsing ``many_rows`` takes six million
SHEET = "xl/worksheets/sheet1.xml"
ROOT = '<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">'


def repacked(parts, content=None):
    """A good workbook with some parts put in place of its own."""
    out = io.BytesIO()
    with (
        zipfile.ZipFile(io.BytesIO(content or xlsx([firm_row(1)]))) as good,
        zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as new,
    ):
        for name in {*good.namelist(), *parts}:
            new.writestr(name, parts[name] if name in parts else good.read(name))
    return out.getvalue()


def sheet(rows, head=""):
    return f"{head}{ROOT}<sheetData>{rows}</sheetData></worksheet>"


def many_rows():
    return repacked(
        {SHEET: sheet("".join(f'<row r="{n}"><c r="A{n}"><v>{n}</v></c></row>' for n in range(1, 400_001)))}
    )


def far_row():
    return repacked({SHEET: sheet('<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>')})


def far_column():
    return repacked({SHEET: sheet('<row r="1"><c r="XFD1"><v>1</v></c></row>')})


def ratio():
    return repacked({"xl/media/zeros.bin": b"\0" * 30_000_000})


def large_part():
    return repacked({"xl/sharedStrings.xml": f"<sst>{'<si><t>a</t></si>' * 2_000_000}</sst>"})


def entities(encoding="utf-8"):
    bomb = '<?xml version="1.0"?><!DOCTYPE x [<!ENTITY a "aaaaaaaaaa">'
    bomb += "".join(f'<!ENTITY {chr(98 + n)} "{f"&{chr(97 + n)};" * 10}">' for n in range(9)) + "]>"
    return repacked({SHEET: sheet('<row r="1"><c r="A1"><v>&j;</v></c></row>', bomb).encode(encoding)})


def hidden_entities():
    return entities("utf-16")


def long_text():
    return csv_bytes([["a"]] * (MAX_ROWS * 4 + 1))


def one_firm_too_many():
    """Passes the first look; its rows are counted when they are read."""
    return xlsx([firm_row(number) for number in range(MAX_ROWS + 1)])


def not_a_zip():
    return b"PK\x03\x04 nothing"


@pytest.fixture
def unpacked(monkeypatch):
    """The size of each piece that is unpacked from an archive."""
    sizes, chunks = [], limits.chunks

    def measured(archive, name):
        for text, chunk in chunks(archive, name):
            sizes.append(len(chunk))
            yield text, chunk

    monkeypatch.setattr(limits, "chunks", measured)
    return sizes


@pytest.mark.parametrize(
    ("make", "name"),
    [
        (many_rows, "a.xlsx"), (far_row, "a.xlsx"), (far_column, "a.xlsx"), (ratio, "a.xlsx"), (large_part, "a.xlsx"),
        (entities, "a.xlsx"), (hidden_entities, "a.xlsx"), (not_a_zip, "a.xlsx"), (long_text, "a.csv"),
        (lambda: b"a" * (MAX_BYTES + 1), "a.csv"), (lambda: b"\xff\xfea", "a.csv"), (lambda: b"a,\0", "a.csv"),
        (lambda: b"%PDF-1.7", "a.pdf"), (lambda: b"<html>", "a.xls"),
    ],
)  # fmt: skip
def test_a_hostile_file_is_refused_at_once_with_little_memory(make, name, unpacked):
    """Parsing would take several calls for each row. The times are in ``benchmarks/imports.py``."""
    content, before = make(), peak_memory()

    with pytest.raises(ValidationError), cProfile.Profile() as profile:
        refuse_hostile(content, name)

    assert 0 < sum(function.callcount for function in profile.getstats()) < MOST_CALLS
    assert sum(unpacked) < (25 if make is many_rows else 1) * MEGABYTE  # its sheet of 20 MB is scanned whole once
    assert peak_memory() - before < 100 * MEGABYTE


def test_a_good_file_passes():
    for content, name in [(xlsx([firm_row(1)]), "a.xlsx"), (csv_bytes([firm_row(1)]), "a.csv")]:
        refuse_hostile(content, name)
        assert len(read_table(content, COLUMNS).rows) == 1


@pytest.mark.parametrize("part", [SHEET, "xl/workbook.xml", "xl/styles.xml", "[Content_Types].xml"])
def test_a_damaged_workbook_is_refused_or_read_as_it_was_never_a_fault(part):
    content = repacked({part: "<broken"})

    refuse_hostile(content, "a.xlsx")
    try:
        table = read_table(content, COLUMNS)
    except ValidationError:
        return
    assert part in ("xl/styles.xml", "[Content_Types].xml")
    assert table.values(table.rows[0][1]) == {"name": "شرکت وارداتی 1", "city": "اهواز"}


def test_a_file_with_more_rows_than_may_be_is_refused_while_it_is_read():
    with pytest.raises(ValidationError):
        read_table(csv_bytes([["a"]] * (MAX_ROWS + 1)), COLUMNS)
