"""Finds the headings of a list, which may follow titles and take several rows."""

import re
import zlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import islice, takewhile, zip_longest
from typing import Any

from persian.text import normalise
from spreadsheets.reading.cells import FULL_WIDTH, LOST, Fault, cell_text, is_blank, is_merged
from spreadsheets.reading.columns import PASSED, Columns, column_letter, head_key
from spreadsheets.reading.extra_rows import LETTER, is_nothing, why_under_heads, with_unit
from spreadsheets.reading.limits import MAX_COLUMNS

SEARCHED = 100  # rows in which the headings are looked for
SHOWN = 10  # rows below the headings on the matching page
LONGEST = 80
MOST_ROWS = 3
NO_BRACKETS = str.maketrans("", "", "()")
TopRows = list[tuple[int, list[str]]]
LABELLED = re.compile(r"\A[^:(]+: ?[^\s:]")  # a label with its value


@dataclass(frozen=True)
class Headings:
    """``first`` and ``last``: their rows, counted from 0. ``below``: why each of the next rows is no record."""

    texts: list[str]
    first: int
    last: int
    below: tuple[str, ...] = ()


def find_heads(rows: Iterable[Any], columns: Columns) -> tuple[int, tuple[int, int]]:
    """Index and score of the heading row: the first with most known columns, or else the first that is mostly filled.

    Records also name months, so those do not count, and nor does «واحد پول: ریال».
    One known word does not outweigh a full row of words above it.
    """
    months = {name for name, column in columns.columns.items() if column.is_month}
    scores = []
    labels = []
    for row in islice(rows, SEARCHED):
        cells = row[:MAX_COLUMNS]
        texts = [cell for cell in cells if isinstance(cell, str) and not is_blank(cell)]
        scores.append((len(find_named_fields(texts, columns) - months), len(texts) + sum(map(is_lost, cells))))
        labels.append(count_labels(texts))
    if not scores:
        return 0, (0, 0)
    best = choose_heading_row(scores, labels)
    return best, scores[best]


def find_named_fields(texts: list[str], columns: Columns) -> set[str]:
    names = (columns.named(text) for text in texts if len(text) < 200 and not LABELLED.search(text))
    return {name for name in names if name is not None}


def count_labels(texts: list[str]) -> int:
    """Count the texts that could be headings, known or not."""
    return sum(1 for text in texts if LETTER.search(text) and ":" not in text)


def choose_heading_row(scores: list[tuple[int, int]], labels: list[int]) -> int:
    """Return the row's index. ``scores``: each row's known fields and filled cells; ``labels``: of ``count_labels``."""
    best = max(range(len(scores)), key=lambda at: (scores[at][0], 0 if scores[at][0] else scores[at][1]))
    known_count, width = scores[best]
    is_outweighed = known_count == 1 and any(count >= max(2, width) for count in labels[:best])
    if known_count and not is_outweighed:
        return best
    enough = max(2, width * 2 / 3)
    return next((at for at in range(best) if labels[at] >= enough), best)


def is_heading_row(row: Sequence[Any], columns: Columns) -> bool:
    """Whether most cells name a column. Labels beside their values, «برنامه: …», are at most half of a row."""
    texts = list(filter(None, map(text_of, row[:MAX_COLUMNS])))
    known = sum(bool(columns.named(text)) for text in texts if ":" not in text)
    return known > 1 and known * 2 > len(texts)


def is_lost(cell: Any) -> bool:
    return isinstance(cell, Fault) and cell.reason is LOST


def find_headings(rows: Sequence[Sequence[Any]], columns: Columns, chosen: int | None = None) -> Headings:
    """``chosen``: the user's heading row, counted from 1, or 0 for none. Only merged cells extend it downwards."""
    if chosen == 0:
        return Headings(with_letters([""] * width_of(rows[:SEARCHED]), columns), 0, -1)
    first = last = chosen - 1 if chosen else find_heads(rows, columns)[0]
    if first >= len(rows):
        return Headings([], 0, 0)
    while first and last - first + 1 < MOST_ROWS and is_upper_row(rows[first - 1], rows[first], columns):
        first -= 1
    while last + 1 < len(rows) and last - first + 1 < MOST_ROWS and is_lower_row(rows[last], rows[last + 1], columns):
        if chosen and not continues_above(rows[last + 1]):
            break
        last += 1
    texts = list(map(text_of, rows[last]))
    for place in reversed(range(first, last)):
        upper = spread(rows[place], rows[place + 1])
        texts = [combined(*pair, columns) for pair in zip_longest(upper, texts, fillvalue="")]
    while texts and not texts[-1]:
        texts.pop()
    below = tuple(takewhile(bool, map(why_under_heads, islice(rows, last + 1, None))))
    for row in rows[last + 1 : last + 1 + len(below)]:
        texts = [with_unit(text, cell) for text, cell in zip_longest(texts, row[: len(texts)], fillvalue="")]
    return Headings(with_letters(texts, columns), first, last, below)


def identify_layout(rows: Iterable[Sequence[Any]]) -> str:
    """Return a key that the same rows of headings have in every file; '' for no rows."""
    lines = ["|".join(head_key(text_of(cell)) for cell in row[:MAX_COLUMNS]).rstrip("|") for row in rows]
    text = "\n".join(lines)
    return f"{zlib.crc32(text.encode()):x}" if lines else ""


def list_possible_layouts(rows: Sequence[Sequence[Any]]) -> set[str]:
    """Return the key of each run of rows that could be the headings."""
    starts = range(min(len(rows), SEARCHED))
    return {identify_layout(rows[start : start + count]) for start in starts for count in range(1, MOST_ROWS + 1)}


def with_letters(texts: list[str], columns: Columns) -> list[str]:
    """A column without a heading that the user matched goes by its letter."""
    padded = texts + [""] * (MAX_COLUMNS - len(texts))
    lettered = [at for at, name in columns.by_hand(padded).items() if name != PASSED and not padded[at]]
    for place in lettered:
        padded[place] = f"[{column_letter(place)}]"
    return padded[: max([len(texts), *(place + 1 for place in lettered)])]


def width_of(rows: Iterable[Sequence[Any]]) -> int:
    filled = (at + 1 for row in rows for at, cell in enumerate(row[:MAX_COLUMNS]) if not is_nothing(cell))
    return max(filled, default=0)


def first_rows(rows: Sequence[Sequence[Any]], head_row: int = 0) -> TopRows:
    """The numbers and texts of the rows from which the user can choose the headings, without the empty ones."""
    filled = [(at, row) for at, row in enumerate(rows[: SEARCHED + 2], 1) if not all(map(is_nothing, row))]
    shown = filled[: sum(number <= head_row for number, _row in filled) + SHOWN]
    width = width_of(row for _number, row in filled)
    return [(number, [text_of(row[at]) if at < len(row) else "" for at in range(width)]) for number, row in shown]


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
    if len(pairs) > 1 and all(columns.is_month(text) for text, _below in pairs):
        return True
    return len(pairs) > 1 and any(map(is_merged, upper)) and any(columns.named(text) for text, _below in pairs)


def is_lower_row(row: Sequence[Any], lower: Sequence[Any], columns: Columns) -> bool:
    """Whether the row below the headings is one of them, and not the first record."""
    pairs = [(text, text_of(above)) for cell, above in zip_longest(lower, row) if (text := text_of(cell))]
    if pairs and continues_above(lower):
        return True
    known = sum(bool(columns.named(text) or columns.named(f"{text} {above}")) for text, above in pairs)
    is_under_months = bool(pairs) and all(not above or columns.is_month(above) for _text, above in pairs)
    is_under_months = is_under_months and columns.is_month(pairs[0][1])
    return len(pairs) > 1 and (is_under_months or known * 2 > len(pairs)) and not all(above for _text, above in pairs)


def spread(upper: Sequence[Any], lower: Sequence[Any]) -> list[str]:
    """A group's heading for each of its columns. A text file has no merged cells, only blank ones."""
    texts: list[str] = []
    has_merges = any(map(is_merged, upper))
    is_group = False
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
    if columns.is_month(upper) and (below := columns.column(lower)) and not (below.is_month or below.is_per_row):
        main, other = upper, lower  # «برنامه» below «بهار» is what is planned for that quarter
    return f"{main} ({other.translate(NO_BRACKETS)})"
