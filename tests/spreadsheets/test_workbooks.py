"""What calamine gives differently for XLSX, XLS and ODS."""

import pytest

from spreadsheets.reading.cells import unmerged
from spreadsheets.reading.source import open_source
from tests.spreadsheets.workbooks import WRITERS, Page


@pytest.mark.parametrize("ending", WRITERS)
def test_merged_cell_fills_its_rows(ending):
    content = WRITERS[ending](Page([["Ahvaz", "Karun"], [None, "Dez"]], merged=["A1:A2"]))
    rows = open_source(content).grid("Sheet1").rows
    assert [list(map(unmerged, row)) for row in rows] == [["Ahvaz", "Karun"], ["Ahvaz", "Dez"]]


@pytest.mark.parametrize("ending", WRITERS)
def test_empty_sheet_is_left_out(ending):
    source = open_source(WRITERS[ending](Page([], "Empty"), Page([["Karun"]], "Firms")))
    assert source.names == ["Firms"]
    assert source.unread == []
