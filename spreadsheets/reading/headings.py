"""Finds the headings of a list, which may follow titles and take several rows."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import islice, zip_longest
from typing import Any

from persian.text import normalise
from spreadsheets.reading.cells import FULL_WIDTH, LOST, Fault, cell_text, is_blank, is_merged
from spreadsheets.reading.columns import Columns
from spreadsheets.reading.limits import MAX_COLUMNS

SEARCHED = 100  # rows in which the headings are looked for
LONGEST = 80
MOST_ROWS = 3
NO_BRACKETS = str.maketrans("", "", "()")


@dataclass(frozen=True)
class Headings:
    """``first`` and ``last``: their rows, counted from 0."""

    texts: list[str]
    first: int
    last: int


def find_heads(rows: Iterable[Any], columns: Columns) -> tuple[int, tuple[int, int]]:
    """Index and score of the header row: the first with most known columns, or else with most texts."""
    best, worth = 0, (0, 0)
    for place, row in enumerate(islice(rows, SEARCHED)):
        texts = [cell for cell in row[:MAX_COLUMNS] if isinstance(cell, str) and not is_blank(cell) and len(cell) < 200]
        known = {columns.named(text) for text in texts} - {None}
        found = (len(known), len(texts) + sum(map(is_lost, row[:MAX_COLUMNS])))
        if found[0] > worth[0] or (not found[0] and not worth[0] and found[1] > worth[1]):
            best, worth = place, found
    return best, worth


def is_heading_row(row: Sequence[Any], columns: Columns) -> bool:
    """Whether most cells name a column. Labels beside their values, «برنامه: …», are at most half of a row."""
    texts = list(filter(None, map(text_of, row[:MAX_COLUMNS])))
    known = sum(bool(columns.named(text)) for text in texts if ":" not in text)
    return known > 1 and known * 2 > len(texts)


def is_lost(cell: Any) -> bool:
    return isinstance(cell, Fault) and cell.reason is LOST


def find_headings(rows: Sequence[Sequence[Any]], columns: Columns) -> Headings:
    first = last = find_heads(rows, columns)[0]
    if first >= len(rows):
        return Headings([], 0, 0)
    while first and last - first + 1 < MOST_ROWS and is_upper_row(rows[first - 1], rows[first], columns):
        first -= 1
    while last + 1 < len(rows) and last - first + 1 < MOST_ROWS and is_lower_row(rows[last], rows[last + 1], columns):
        last += 1
    texts = list(map(text_of, rows[last]))
    for place in reversed(range(first, last)):
        upper = spread(rows[place], rows[place + 1])
        texts = [combined(*pair, columns) for pair in zip_longest(upper, texts, fillvalue="")]
    while texts and not texts[-1]:
        texts.pop()
    return Headings(texts, first, last)


def text_of(cell: Any) -> str:
    return "" if isinstance(cell, Fault) else normalise(cell_text(cell), one_line=True)[:LONGEST].translate(FULL_WIDTH)


def continues_above(row: Sequence[Any]) -> bool:
    return any(is_merged(cell) and not cell.is_across and not is_blank(cell.origin) for cell in row)


def is_upper_row(upper: Sequence[Any], row: Sequence[Any], columns: Columns) -> bool:
    """Whether the row above the headings is one of them, and not a title."""
    pairs = [(text, text_of(below)) for cell, below in zip_longest(upper, row) if (text := text_of(cell))]
    if not continues_above(row) and any(":" in text for text, _below in pairs):  # «برنامه: …», «تاریخ: …»
        return False
    if continues_above(row) or any(columns.named(text) and not below for text, below in pairs):
        return True
    return len(pairs) > 1 and any(map(is_merged, upper)) and any(columns.named(text) for text, _below in pairs)


def is_lower_row(row: Sequence[Any], lower: Sequence[Any], columns: Columns) -> bool:
    """Whether the row below the headings is one of them, and not the first record."""
    pairs = [(text, text_of(above)) for cell, above in zip_longest(lower, row) if (text := text_of(cell))]
    if pairs and continues_above(lower):
        return True
    known = sum(bool(columns.named(text) or columns.named(f"{text} {above}")) for text, above in pairs)
    return len(pairs) > 1 and known * 2 > len(pairs) and not all(above for _text, above in pairs)


def spread(upper: Sequence[Any], lower: Sequence[Any]) -> list[str]:
    """A group's heading for each of its columns. A text file has no merged cells, only blank ones."""
    texts: list[str] = []
    has_merges, is_group = any(map(is_merged, upper)), False
    for cell, below in zip_longest(upper, lower):
        text = text_of(cell)
        is_covered = (is_merged(cell) and cell.is_across) if has_merges else is_group and bool(text_of(below))
        is_group = bool(text_of(below)) if text else is_group
        texts.append(text or (texts[-1] if texts and is_covered else ""))
    return texts


def combined(upper: str, lower: str, columns: Columns) -> str:
    """«وزن» below «فعالیت» is «وزن فعالیت»; «مبلغ» below «بودجه (میلیون ریال)» keeps the unit."""
    if not upper or not lower or upper == lower:
        return upper or lower
    for text in (f"{lower} {upper}", f"{upper} {lower}"):
        if columns.is_exactly_named(text):
            return text
    main, other = (lower, upper) if columns.named(lower) or not columns.named(upper) else (upper, lower)
    return f"{main} ({other.translate(NO_BRACKETS)})"
