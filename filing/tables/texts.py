"""Lists as text: CSV, tabs, "Unicode text", in the encodings that people's programs write."""

import codecs
import csv
import io
import re
from collections import Counter
from collections.abc import Iterator
from itertools import islice
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

SEPARATORS = ",;\t|"
SAMPLED = 50  # rows that show which sign parts the cells
BYTE_ORDER_MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
# What a Persian text may hold beside ASCII when Windows saved it in its own encoding.
PERSIAN = set("آابپتثجچحخدذرزژسشصضطظعغفقکكگلمنوهيیئءأإؤةىًٌٍَُِّْ،؛؟«»“”‘’–—…•·\u200c\u200d\u200e\u200f\xa0×÷°±٪ـ")
# What a Windows code page leaves of letters and digits that it lacks: «آوا? کارون», «پلاک ??». A link keeps its own.
LOST_LETTERS = re.compile(r"\?\?|[^\x00-\x7f][\s\d]*\?|\?[\s\d]*[^\x00-\x7f]|\A[\W\d]*\?[\W\d]*\Z")


def is_unicode(content: bytes) -> bool:
    """False too for plain ASCII, which is what remains when every Persian letter is lost."""
    try:
        content.decode(encoding_of(content))
    except UnicodeDecodeError:
        return False
    return not content.isascii()


def lost_letters(text: str) -> bool:
    """For a cell of a file that is not Unicode."""
    return "?" in text and bool(LOST_LETTERS.search(text[:500]))


def decoded(content: bytes) -> str:
    """ValidationError for what is no text, or a text in an encoding that cannot be known."""
    try:
        text = content.decode(encoding_of(content))
    except UnicodeDecodeError:
        text = content.decode("cp1256", errors="replace")
        if not {sign for sign in text if not sign.isascii()} <= PERSIAN:
            raise ValidationError(
                _("The letters of this text cannot be read. Save it as an Excel file (xlsx) or CSV in UTF-8."),
                code="refused",
            ) from None
    if "\0" in text or text.lstrip()[:1] == "<":
        raise ValidationError(
            _("Send a spreadsheet: an Excel file (xlsx, xls), an OpenDocument one (ods), or CSV."), code="refused"
        )
    return text


def encoding_of(content: bytes) -> str:
    """By its mark; without one, every second byte of a UTF-16 text of digits and signs is nothing."""
    for mark, encoding in BYTE_ORDER_MARKS.items():
        if content.startswith(mark):
            return encoding
    start = content[:400]
    for encoding, zeros in (("utf-16-le", start[1::2]), ("utf-16-be", start[::2])):
        if zeros.count(0) > len(start) // 10:
            return encoding
    return "utf-8"


def text_rows(text: str) -> Iterator[tuple[Any, ...]]:
    """Raises csv.Error where quotation marks do not close."""
    first, _newline, rest = text.partition("\n")
    said = first.strip().strip('"').lower()
    if said.startswith("sep=") and len(said) in (4, 5):
        separator, text = (said[4:] or "\t"), rest  # spreadsheets do not count this line either
    else:
        separator = separator_of(text)
    yield from map(tuple, csv.reader(io.StringIO(text, newline=""), delimiter=separator, strict=True))


def separator_of(text: str) -> str:
    """The sign that parts most rows into the same number of cells, and into most of them."""

    def found(separator: str) -> tuple[int, int]:
        try:
            rows = list(islice(csv.reader(io.StringIO(text, newline=""), delimiter=separator), SAMPLED))
        except csv.Error:
            return 0, 0
        widths = Counter(len(row) for row in rows if len(row) > 1)
        width, times = max(widths.items(), key=lambda one: (one[1], one[0]), default=(0, 0))
        return times, width

    return max(SEPARATORS, key=found)
