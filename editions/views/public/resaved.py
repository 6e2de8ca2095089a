"""Check whether a re-saved file has the same content as a final report's file.

Only for files that carry the report's mark and are not much larger than the original.
"""

import io
import json
import re
import zipfile
from collections.abc import Iterable, Iterator
from decimal import Decimal, InvalidOperation
from typing import Any

from django.core.exceptions import ValidationError
from django.core.files.storage import default_storage

from editions.models import EditionFile, YearEdition
from persian.encodings import decoded
from persian.text import normalise
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.delimited import text_rows
from spreadsheets.reading.limits import refuse_hostile
from spreadsheets.reading.table import BOOKS, faults_told
from spreadsheets.reading.workbooks import Book

ROOM = 8  # maximum size relative to the original; UTF-16 and weak compression need more
LEAST_ROOM = 1024 * 1024
DAY = re.compile(r"\d{1,4}([-/.])\d{1,2}\1\d{1,4}", re.ASCII)


def says_the_same(content: bytes, edition: YearEdition) -> bool:
    """False too for what cannot be compared, such as a PDF."""
    try:
        if content.lstrip(b"\xef\xbb\xbf \r\n").startswith(b"{"):
            return bool(json.loads(content) == json.loads(edition.document))
        lists = edition.files.filter(kind__in=[EditionFile.Kind.XLSX, EditionFile.Kind.CSV]).select_related("file")
        return not content.startswith(b"%PDF-") and any(is_like(content, row) for row in lists)
    except (ValidationError, ValueError, RecursionError, OSError, zipfile.BadZipFile):
        return False


def is_like(content: bytes, row: EditionFile) -> bool:
    with default_storage.open(row.file.path) as file:
        original = file.read()
    if size_of(content) > ROOM * size_of(original) + LEAST_ROOM:
        return False
    refuse_hostile(content, "a.xlsx")
    with faults_told():
        return said_in(content) == said_in(original)


def size_of(content: bytes) -> int:
    """The unpacked size that the archive declares; ``refuse_hostile`` enforces it."""
    if not content.startswith(b"PK"):
        return len(content)
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return sum(part.file_size for part in archive.infolist())


def said_in(content: bytes) -> list[list[str]]:
    """All rows with something in them, sheet by sheet."""
    if content.startswith(BOOKS):
        book = Book(content)
        rows: Iterable[Any] = (row for name in book.sheets for row in book.rows(name))
    else:
        rows = text_rows(decoded(content))
    return [said for row in rows if (said := list(texts_of(row)))]


def texts_of(row: Iterable[Any]) -> Iterator[str]:
    """Normalise numbers and dates, whose format varies by program, and skip blank cells."""
    for cell in row:
        text = normalise(cell_text(cell), one_line=True)
        if DAY.fullmatch(text):
            yield str(sorted(map(int, re.split(r"\D", text))))
        elif text:
            try:
                yield str(Decimal(text).normalize())
            except InvalidOperation:
                yield text
