"""A list that is parted over several sheets: which sheet holds what."""

import io

import pytest
from django.core.exceptions import ValidationError
from openpyxl import Workbook

from spreadsheets.reading.columns import Column
from spreadsheets.reading.sheets import Kind
from tests.spreadsheets.reading import read_sheets
from tests.spreadsheets.sheets import text, xlsx

ORDERS = Kind("orders", "سفارش", (Column("order", "شماره", is_required=True), Column("client", "مشتری", ("نام",))))
LINES = Kind(
    "lines", "کالا", (Column("order", "شماره", is_required=True), Column("item", "کالا", ("نام",), is_required=True))
)


def book(**sheets):
    made = Workbook()
    made.remove(made.active)
    for name, rows in sheets.items():
        sheet = made.create_sheet(name)
        for row in rows:
            sheet.append(row)
    out = io.BytesIO()
    made.save(out)
    return out.getvalue()


def found(content, **more):
    return [(sheet.kind, sheet.name, len(sheet.table.rows)) for sheet in read_sheets(content, (ORDERS, LINES), **more)]


def test_each_sheet_is_read_as_the_list_that_it_holds():
    content = book(
        a=[["شماره", "مشتری"], [1, "x"]],
        b=[["شرح کار"], ["شماره", "کالا"], [1, "y"], [1, "z"]],
        c=[["راهنما"], ["شماره تماس: ۱"]],
        d=[["شماره", "کالا"], [2, "y"]],
    )

    assert found(content) == [("orders", "a", 1), ("lines", "b", 2), ("lines", "d", 1)]


def test_a_sheet_that_nobody_filled_is_no_fault_unless_all_are_so():
    assert found(book(a=[["شماره", "مشتری"], [1, "x"]], b=[["شماره", "کالا"]])) == [("orders", "a", 1)]
    with pytest.raises(ValidationError):
        found(book(a=[["شماره", "مشتری"]], b=[["شماره", "کالا"]]))


def test_where_no_list_is_whole_the_best_sheet_is_given_for_a_person_to_match():
    rows = [["ردیف", "کالا", "تعداد"], [1, "y", 3]]

    assert found(xlsx(rows)) == [("lines", "Sheet", 1)]
    assert found(text([[str(cell) for cell in row] for row in rows])) == [("lines", "", 1)]
    assert found(xlsx(rows), matched={"lines": {"تعداد": "order"}}) == [("lines", "Sheet", 1)]
