"""Leave out the rows that the user names, such as “7, 34-46”."""

import re
from dataclasses import replace

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from persian.text import plain
from spreadsheets.reading.cells import is_merged
from spreadsheets.reading.columns import question_key
from spreadsheets.reading.table import Table

RANGE = re.compile(r"([1-9]\d{0,99})(?: ?(?:[-–—−]|to|تا|الی) ?([1-9]\d{0,99}))?")


def skip_key(sheet: str) -> str:
    return question_key("skip_rows", sheet)


def parse_ranges(text: str) -> list[tuple[int, int]]:
    """Return each range's first and last row, in order. Raises ValidationError for any other text."""
    ranges = []
    for part in filter(None, map(str.strip, re.split(r"[,،;؛]|و(?= ?\d)", plain(text)))):
        found = RANGE.fullmatch(part)
        if not found or int(found[1]) > int(found[2] or found[1]):
            message = _("Rows to skip: “%(text)s” is not a row number or a range such as 34-46.")
            raise ValidationError(message % {"text": part[:40]}, code="invalid")
        ranges.append((int(found[1]), int(found[2] or found[1])))
    return sorted(ranges)


def rows_to_skip(table: Table, text: str) -> set[int]:
    """Return the table's rows that the text names. Raises ValidationError if no record is left."""
    ranges = parse_ranges(text)[::-1]
    numbers = set()
    for number in sorted({*dict(table.rows), *dict(table.bands), *dict(table.passed), *table.stray}):
        while ranges and ranges[-1][1] < number:
            ranges.pop()
        if ranges and ranges[-1][0] <= number:
            numbers.add(number)
    if numbers.issuperset(dict(table.rows)):
        raise ValidationError(_("“Rows to skip” must leave at least one row in each imported sheet."), code="invalid")
    return numbers


def without_skipped(table: Table) -> Table:
    """A merged cell that starts in a skipped row moves to its first remaining row."""
    rows = []
    originals = {}
    started = set[int]()
    for number, cells in table.rows:
        if number in table.to_skip:
            originals[number] = cells
            started.update(at for at, cell in enumerate(cells) if not is_merged(cell))
        elif started:
            originals[number] = cells
            moved = {at for at, cell in enumerate(cells) if at in started and is_merged(cell) and not cell.is_across}
            rows.append((number, tuple(cell.origin if at in moved else cell for at, cell in enumerate(cells))))
            started.clear()
        else:
            rows.append((number, cells))
    table = replace(table, rows=rows, originals=originals)
    for name in ("bands", "passed", "totals"):
        setattr(table, name, [row for row in getattr(table, name) if row[0] not in table.to_skip])
    for name in ("hidden_rows", "stray", "overlong"):
        setattr(table, name, [number for number in getattr(table, name) if number not in table.to_skip])
    return table
