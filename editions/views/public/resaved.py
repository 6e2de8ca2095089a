"""Check whether a re-saved file has the same content as a final report's file.

Only for files that carry the report's mark and are not much larger than the original.
"""

import io
import json
import re
from collections.abc import Iterable, Iterator
from decimal import Decimal, DecimalException
from functools import lru_cache

from django.core.exceptions import ValidationError
from django.core.files.storage import default_storage

from core.containers import BAD_ZIP, ZIP_START, open_zip
from editions.models import EditionFile, YearEdition
from persian.text import normalise
from spreadsheets.reading.cell_texts import CellTexts, read_cell_texts
from spreadsheets.reading.table import BOOKS
from spreadsheets.reading.trial import read_in_child

ROOM = 8  # maximum size relative to the original; UTF-16 and weak compression need more
LEAST_ROOM = 1024 * 1024
TEXT_ROOM = 2  # the same for the cells and their text, which saving hardly changes
DAY = re.compile(r"\d{1,4}([-/.])\d{1,2}\1\d{1,4}", re.ASCII)


def says_the_same(content: bytes, edition: YearEdition) -> bool:
    """False too for what cannot be compared, such as a PDF. Raises BusyError if a workbook cannot be tried now."""
    try:
        if content.lstrip(b"\xef\xbb\xbf \r\n").startswith(b"{"):
            return is_same_json(content, edition.document)
        return not content.startswith(b"%PDF-") and is_same_list(content, read_lists(edition))
    except (ValidationError, *BAD_ZIP):  # which include JSON's ValueError and RecursionError
        return False


def is_same_json(content: bytes, document: str) -> bool:
    return fits(content, document.encode()) and json.loads(content) == json.loads(document)


def read_lists(edition: YearEdition) -> list[bytes]:
    contents = []
    for row in edition.files.filter(kind__in=[EditionFile.Kind.XLSX, EditionFile.Kind.CSV]).select_related("file"):
        with default_storage.open(row.file.path) as file:
            contents.append(file.read())
    return contents


def is_same_list(content: bytes, originals: list[bytes]) -> bool:
    """The web process opens only our own workbooks."""
    ours = [texts for original in originals if fits(content, original) and (texts := read_original(original))]
    if not ours:
        return False
    read = read_in_child if content.startswith(BOOKS) else read_cell_texts
    theirs = read(content, max_size=TEXT_ROOM * max(texts.size for texts in ours))
    return theirs is not None and said_in(theirs) in map(said_in, ours)


@lru_cache(maxsize=4)  # one report's, so that a request that is turned away has cost little
def read_original(content: bytes) -> CellTexts | None:
    return read_cell_texts(content)


def fits(content: bytes, original: bytes) -> bool:
    return size_of(content) <= ROOM * size_of(original) + LEAST_ROOM


def size_of(content: bytes) -> int:
    """The unpacked size that an archive declares, which its reader enforces."""
    if not content.startswith(ZIP_START):
        return len(content)
    with open_zip(io.BytesIO(content)) as archive:
        return sum(part.file_size for part in archive.infolist())


def said_in(texts: CellTexts) -> list[list[str]]:
    """All rows with something in them, sheet by sheet."""
    return [said for row in texts.rows if (said := list(texts_of(row)))]


def texts_of(row: Iterable[str]) -> Iterator[str]:
    """Normalise numbers and dates, whose format varies by program, and skip blank cells."""
    for cell in row:
        text = normalise(cell, one_line=True)
        if DAY.fullmatch(text):
            yield str(sorted(map(int, re.split(r"\D", text))))
        elif text:
            try:
                yield str(Decimal(text).normalize())
            except DecimalException:
                yield text
