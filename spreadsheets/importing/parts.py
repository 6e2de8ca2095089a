"""A sheet with a column for each instalment or year is read as one sheet for each of those columns."""

import re
from collections.abc import Iterator
from dataclasses import replace

from django.utils.translation import gettext as _

from persian.text import search_key
from spreadsheets.importing.spec import Answers, Checked
from spreadsheets.reading.cells import says_nothing
from spreadsheets.reading.columns import PASSED
from spreadsheets.reading.sheets import Sheet
from spreadsheets.reading.table import Table

ALL = "all"
DATE = re.compile(r"تاریخ|\bdate\b")


def may_be_parts(table: Table, field: str, places: list[int]) -> bool:
    """Not if the sheet has several dates, because each part would need its own."""
    pattern = table.columns.columns[field].parts
    heads = list(map(search_key, table.heads))
    has_dates = sum(bool(DATE.search(head)) for head in heads) > 1
    are_distinct = len({heads[at] for at in places}) == len(places)
    return bool(pattern) and are_distinct and not has_dates and all(re.search(pattern, heads[at]) for at in places)


def place_parts(table: Table, answers: Answers) -> list[int]:
    """Settle the rival columns that the user chose to import together, and return their places."""
    for key, (field, places) in table.placement.rivals.items():
        if answers.values.get(key) == ALL and may_be_parts(table, field, places):
            del table.placement.rivals[key]
            table.placement.joined[field] = places
            for at in places:
                table.names[at] = field
            return places
    return []


def split(sheet: Sheet, places: list[int], checked: Checked) -> Iterator[Sheet]:
    """Each sheet has the rows with a value in its column, and the rows of one cell, which may be subheadings."""
    table = sheet.table
    filled = {row: {at for at, cell in enumerate(cells) if not says_nothing(cell)} for row, cells in table.rows}
    for row in (row for row, found in filled.items() if len(found) > 1 and found.isdisjoint(places)):
        checked.skipped.add(_("Nothing was paid in this row."), sheet.name, row)
    joined = {name: found for name, found in table.placement.joined.items() if found != places}
    for place in places:
        others = set(places) - {place}
        names = [PASSED if at in others else name for at, name in enumerate(table.names)]
        rows = [
            (row, tuple(None if at in others else cell for at, cell in enumerate(cells)))
            for row, cells in table.rows
            if place in filled[row] or len(filled[row]) == 1
        ]
        part = replace(table, names=names, rows=rows, placement=replace(table.placement, names=names, joined=joined))
        yield replace(sheet, name=" · ".join(filter(None, (sheet.name, table.heads[place]))), table=part)
