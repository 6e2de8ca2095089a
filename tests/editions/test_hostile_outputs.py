"""The outputs of hostile and empty documents. No test here has a database."""

import csv
import json
import re
from io import BytesIO, StringIO

import pytest
from openpyxl import load_workbook

from editions.documents.outputs.listing import listing
from editions.documents.outputs.workbook import workbook
from tests.editions import build_document as build_here
from tests.editions.read_outputs import (
    MARKUP,
    Files,
)

FORMULAS = ["=1+1", "+x", "-x", "@x", "\t=1", "\r=1", "＝1", "＋1"]


@pytest.fixture(scope="module")
def files():
    return Files(build_here.document())


@pytest.mark.parametrize("text", FORMULAS)
def test_no_cell_is_a_formula(text, files):
    document = build_here.document()
    for plan in document["plans"]:
        plan["title"] = {"fa": text, "en": text}
    document["entries"][0]["narrative"] = document["notes"][0]["reason"] = text
    book = load_workbook(BytesIO(workbook(document, files.sha256, "", "en")))

    cells = [cell for sheet in book for row in sheet.iter_rows() for cell in row]
    assert [cell.coordinate for cell in cells if cell.data_type == "f"] == []
    told = [cell for cell in cells if str(cell.value).replace("\r", "\n") == text.replace("\r", "\n")]
    assert len(told) == 4
    assert all(cell.quotePrefix for cell in told)


def test_no_field_of_the_csv_is_a_formula():
    for text in FORMULAS:
        document = build_here.document()
        document["plans"][0]["title"] = {"fa": text, "en": text}
        read = csv.DictReader(StringIO(listing(document, "0" * 64, "fa").decode("utf-8-sig"), newline=""))
        assert [*read][1]["عنوان"] == f"'{text}"


def test_texts_are_never_markup_and_nothing_in_them_stops_the_report():
    document = build_here.document()
    turning, absent = "\u202eabc\u2067\u2069", "\U0001f600中"
    document["plans"][0]["title"] = {"fa": MARKUP, "en": MARKUP}
    document["notes"][0]["reason"] = f"{turning} {absent} \x01\x85\u2028\ufeff"
    hostile = Files(document)

    assert re.sub(r"\s", "", MARKUP) in hostile.printed()
    assert "abc\ufffd\ufffd" in hostile.printed()
    assert "\u202e" not in hostile.printed()
    assert json.loads(hostile.content("json", "")) == document


def test_a_text_of_any_length_fits():
    document = build_here.document()
    document["plans"][1]["title"] = {"fa": "", "en": "long " * 12000}
    document["plans"][1]["objective"] = {"fa": "", "en": "w" * 60000}
    long = Files(document)

    assert len(long.pdf("en").pages) > 20
    title = long.sheet("Action plans")[1]["Title"]
    assert (len(title), title[-1]) == (32767, "…")  # no cell holds more; the snapshot has it whole


def test_a_year_without_plans_has_all_files_too():
    empty = Files(build_here.nearly_empty())

    assert "Thereisnototalfortheyear" in empty.printed()
    assert [(row["edition"], row["sha256"]) for row in empty.listing()] == [("1403/edition/2", empty.sha256)]
    assert empty.sheet("Firms and jobs") == []
