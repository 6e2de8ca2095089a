"""The workbook of a list: its texts come back as they were written."""

import pytest
from openpyxl import load_workbook
from python_calamine import CalamineWorkbook

from members.importing.sheets import xlsx_file

TEXTS = [
    "=1+1",
    "{=1+1}",
    "0012",
    "https://example.org/",
    "<r><t>a</t></r></is><f>1+1</f><is><r></r>",
    "a & b < c",
    "_x0041_",
    "one\ntwo",
    " spaced ",
    "bell\x07 and\r\nreturn",
]


def read_rows(file):
    return CalamineWorkbook.from_filelike(file).get_sheet_by_index(0, load_merged_cells=False).to_python()


@pytest.mark.parametrize("text", TEXTS)
def test_text_stays_text(text):
    with xlsx_file([["Name", "Amount"], [text, 1200]], "List") as file:
        rows = read_rows(file)
        cell = load_workbook(file).active["A2"]

    assert rows[1] == [text, 1200]
    assert cell.data_type == "s"
    assert cell.hyperlink is None


@pytest.mark.parametrize(
    ("title", "name"),
    [("'Excel: A/B'", "Excel  A B"), ("a" + "\U0001f600" * 30, "a" + "\U0001f600" * 15), ("''", "Sheet1")],
)
def test_any_title_names_the_sheet(title, name):
    with xlsx_file([["Name"]], title) as file:
        assert load_workbook(file).sheetnames == [name]


@pytest.mark.parametrize(("sign", "kept"), [("a", 32766), ("\U0001f600", 16383)])
def test_overlong_cell_shows_its_cut(sign, kept):
    with xlsx_file([["Name", "Amount"], [sign * 40000, 1200]], "List") as file:
        assert read_rows(file)[1] == [sign * kept + "…", 1200]


def test_late_failure_leaves_no_file(monkeypatch, tmp_path):
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    rows = ([1 // (200 - line)] for line in range(201))

    with pytest.raises(ZeroDivisionError):
        xlsx_file(rows, "List")

    assert list(tmp_path.iterdir()) == []
