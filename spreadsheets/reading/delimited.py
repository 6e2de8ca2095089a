"""Read CSV, tab-separated and "Unicode text" files in the encodings that office programs write."""

import csv
import io
from collections import Counter
from collections.abc import Iterator
from itertools import islice
from typing import Any

SEPARATORS = ",;\t|"
SAMPLED = 50  # rows used to detect the delimiter


def text_rows(text: str) -> Iterator[tuple[Any, ...]]:
    """Raises csv.Error where quotation marks do not close."""
    first, _newline, rest = text.partition("\n")
    said = first.strip().strip('"').lower()
    if said.startswith("sep=") and len(said) in (4, 5):
        separator = said[4:] or "\t"
        text = rest  # spreadsheets do not count this line either
    else:
        separator = separator_of(text)
    yield from map(tuple, csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True))


def separator_of(text: str) -> str:
    """The delimiter that splits rows most consistently, then into the most cells."""

    def found(separator: str) -> tuple[int, int]:
        try:
            rows = list(islice(csv.reader(io.StringIO(text, newline=""), delimiter=separator), SAMPLED))
        except csv.Error:
            return 0, 0
        widths = Counter(len(row) for row in rows if len(row) > 1)
        width, times = max(widths.items(), key=lambda one: (one[1], one[0]), default=(0, 0))
        return times, width

    return max(SEPARATORS, key=found)
