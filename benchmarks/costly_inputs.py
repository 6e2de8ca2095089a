"""What a costly input takes, as a multiple of an ordinary one of its size. Aim: at most 3, at both sizes.

Run as ``python -m benchmarks.costly_inputs``. Times are processor time, with that of child processes, and the least
of three runs. A multiple that grows with the size shows a cost that is not linear.
"""

import io
import logging
import os
import resource
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.exceptions import ValidationError
from PIL import Image

from benchmarks.aims import report_aim
from filing.file_types import true_type
from filing.pictures import JPEG, reencoded
from persian.amounts import read_rials
from persian.text import normalise
from spreadsheets.reading.limits import refuse_hostile
from spreadsheets.reading.table import faults_told
from spreadsheets.reading.trial import read_in_child
from spreadsheets.reading.workbooks import Book
from tests.filing.office_files import old_office
from tests.support import costly_files as costly

AIM = 3
RUNS = 3
REPORT_SIZE = 200_000  # what the check page allows for a large report
ROW_BYTES = 45  # of ``number_rows``


class Case(NamedTuple):
    """``make`` gives the costly input for a size, and ``make_ordinary`` its counterpart."""

    read: Callable[[Any], object]
    make: Callable[[int], Any]
    make_ordinary: Callable[[int], Any]
    sizes: tuple[int, int]


def check_workbook(content: bytes) -> None:
    read_in_child(content, max_size=REPORT_SIZE)


def import_workbook(content: bytes) -> None:
    refuse_hostile(content, "a.xlsx")
    Book(content).grid("S1")


def store_photo(content: bytes) -> None:
    reencoded(content, JPEG)


def detect_type(content: bytes) -> None:
    true_type(content, "a.doc")


def letters(length: int) -> str:
    return "سلام" * (length // 4)


def sheet_of(size: int) -> bytes:
    content: bytes = costly.workbook(costly.number_rows(size // ROW_BYTES))
    return content


def small_sheet(_size: int) -> bytes:
    return sheet_of(2000)


def unclosed_tags(size: int) -> bytes:
    content: bytes = costly.workbook("<c " * (size // 3))
    return content


def far_cell(row: int) -> bytes:
    content: bytes = costly.far_cell(f"ZZ{row}")
    return content


def damaged_xls(size: int) -> bytes:
    content: bytes = old_office("Workbook", content=costly.noise(size))
    return content


def repeated_scans(size: int) -> bytes:
    one_more = len(costly.progressive_jpeg(2000, scans=11)) - len(costly.progressive_jpeg(2000, scans=10))
    content: bytes = costly.progressive_jpeg(2000, scans=size // one_more)
    return content


def photo(size: int) -> bytes:
    """Grain takes about half a byte for each pixel."""
    side = int((2 * size) ** 0.5)
    out = io.BytesIO()
    Image.effect_noise((side, side), 40).save(out, "JPEG")
    return out.getvalue()


CASES = {
    "check page, unclosed tags (bytes)": Case(check_workbook, unclosed_tags, sheet_of, (10_000, 500_000)),
    "check page, far cell (row)": Case(check_workbook, far_cell, small_sheet, (1000, 1_000_000)),
    "check page, damaged XLS (bytes)": Case(check_workbook, damaged_xls, sheet_of, (5000, 50_000)),
    "check page, one text in many cells (cells)": Case(
        check_workbook,
        lambda cells: costly.repeated_text(50_000, cells),
        lambda _cells: sheet_of(500_000),
        (1000, 15_000),
    ),
    "check page, one sheet listed often (times)": Case(
        check_workbook,
        lambda times: costly.workbook("<row/>" * 80_000, sheets=times),
        lambda _times: sheet_of(500_000),
        (100, 8000),
    ),
    "import, unclosed tags (bytes)": Case(import_workbook, unclosed_tags, sheet_of, (10_000, 500_000)),
    "import, far cell (row)": Case(import_workbook, far_cell, small_sheet, (1000, 1_000_000)),
    "import, unclosed number format (bytes)": Case(
        import_workbook, lambda size: costly.with_number_format("[$" * (size // 2)), sheet_of, (2000, 200_000)
    ),
    "vowel marks (characters)": Case(
        normalise, lambda length: "م" + "\u0651\u064e" * (length // 2), letters, (100_000, 1_000_000)
    ),
    "30 marks on every letter (characters)": Case(
        normalise, lambda length: ("م" + "\u0651\u064e" * 15) * (length // 31), letters, (100_000, 1_000_000)
    ),
    "spaces and joiners in an amount (characters)": Case(
        read_rials, lambda length: "1" + " \u200d" * (length // 2) + "x", letters, (15_000, 1_000_000)
    ),
    "JPEG with a repeated scan (bytes)": Case(store_photo, repeated_scans, photo, (47_000, 470_000)),
    "DOC with circular tables (sectors)": Case(
        detect_type, costly.circular_tables, lambda _sectors: old_office("WordDocument"), (10_000, 10_000_000)
    ),
}


def main() -> None:
    logging.disable(logging.WARNING)  # one for every damaged file
    for name, case in CASES.items():
        for size in case.sizes:
            seconds = measure(case.read, case.make(size))
            ordinary = measure(case.read, case.make_ordinary(size))
            report_aim(f"{name}, {size:,}: {seconds * 1000:.1f} ms", seconds / ordinary, AIM, " times")


def measure(read: Callable[[Any], object], sent: Any) -> float:
    times = []
    for _run in range(RUNS):
        start = processor_time()
        with suppress(ValidationError), faults_told():
            read(sent)
        times.append(processor_time() - start)
    return min(times)


def processor_time() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


if __name__ == "__main__":
    main()
