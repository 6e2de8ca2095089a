"""Web pages that are exported as ``.xls``."""

import pytest
from django.core.exceptions import ValidationError

from spreadsheets.reading.cells import LOST, Fault, unmerged
from spreadsheets.reading.columns import Column, Columns
from spreadsheets.reading.limits import MAX_ROWS, MAX_TAGS, refuse_hostile
from tests.spreadsheets.reading import read_table

PAGE = """<!DOCTYPE html><title>x</title><style>td {}</style><h1>به تومان</h1>
<table><tr><td><TABLE>
<TR><TH>نام<TH>شهر
<tr><td><b>دز</b>&nbsp;&amp;<br>نخل<script>1</script></td><td rowspan="2">اهواز</td></tr>
<tr style="display: none"><td>اروند</td></tr>
</TABLE></td></tr></table>"""


def read(content):
    refuse_hostile(content, "a.xls")
    return read_table(content, Columns([Column("name", "نام"), Column("city", "شهر")]))


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1256"])
def test_a_page_is_read_with_its_title_spans_and_hidden_rows(encoding):
    table = read(PAGE.encode(encoding))

    assert [list(map(unmerged, cells)) for _row, cells in table.rows] == [["دز & نخل", "اهواز"], ["اروند", "اهواز"]]
    assert (table.titles, table.hidden_rows) == ([(1, "به تومان")], [table.rows[1][0]])


REFUSED = {
    "rows": ("<table>" + "<tr>" * 2 * MAX_ROWS, "at most"),
    "lines": ("<tr></tr>" + "<p>x" * 2 * MAX_ROWS, "at most"),
    "columns": ('<table><tr><td colspan="99999">a<td>b</table>', "at most"),
    "tags": ("<tr>" + "<b>" * MAX_TAGS, "save it as xlsx"),
    "XML": ('<?xml version="1.0"?><Workbook/>', "save it as xlsx"),
    "cut off": (PAGE[:-30], "damaged"),
}


@pytest.mark.parametrize(("page", "cause"), REFUSED.values(), ids=REFUSED)
def test_a_refusal_names_its_cause(english, page, cause):
    with pytest.raises(ValidationError, match=cause):
        read(page.encode())


def with_cell(markup, encoding="utf-8"):
    return read(f"<table><tr><th>شهر<th>نام<tr>{markup}<td>دز</table>".encode(encoding))


@pytest.mark.parametrize(
    ("markup", "text"),
    [
        ("<table><tr><td><table><tr><td>400</table><td>تومان</table>", "400 تومان"),
        ("<table><tr><td>400<tr><td>200</table>", "400؛ 200"),
        ("<span hidden><span>9</span>9</span>400", "400"),
    ],
)
def test_cell_is_read_as_shown(markup, text):
    assert with_cell(f"<td>{markup}").rows == [(2, (text, "دز"))]


def test_table_beside_menu_is_read():
    page = "<table><tr><td>منو<td><table><tr><th>نام<th>شهر<tr><td>دز<td>اهواز</table></table>"

    assert read(page.encode()).rows == [(3, ("دز", "اهواز"))]


def test_lost_letters_are_a_fault():
    assert with_cell("<td>ش?راز", "cp1256").rows[0][1][0] == Fault(LOST)


def test_hidden_parts_are_reported():
    table = read("<table><tr><th>نام<th hidden>شهر<tbody hidden><tr><td>دز</tbody><tr><td>نخل</table>".encode())

    assert table.hidden_rows == [2]
    assert table.hidden_columns == [1]
