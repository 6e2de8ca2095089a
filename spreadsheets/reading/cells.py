"""Cell values: text, a number, a date, or the reason why the cell cannot be trusted."""

import datetime as dt
import re
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from spreadsheets.export.spreadsheets import unescaped

ERROR = _("The cell contains a spreadsheet error (%(value)s). Correct the formula or enter the value directly.")
UNCOMPUTED = _("The cell contains a formula with no result. Open the file in a spreadsheet program and save it again.")
MERGED = _("The cell is merged with the one above or beside it. Unmerge the cells and enter the value in each row.")
SHORTENED = _(
    "The spreadsheet program shortened this number to %(value)s. Format the column as text and enter the number again."
)
LOST = _(
    "The characters in this text were lost when the file was saved. Save it as an Excel file (xlsx) and upload that."
)
LOST_DAY = _("The spreadsheet program lost this date. Format the column as text and enter the date again.")
REASONS = (ERROR, UNCOMPUTED, MERGED, SHORTENED, LOST, LOST_DAY)

ERRORS = re.compile(r"#(?:N/A|REF!|VALUE!|DIV/0!|NAME\?|NULL!|NUM!|SPILL!|CALC!)|Err:\d{3}", re.IGNORECASE)
EXPONENT = re.compile(r"\d(?:[.,٫]\d+)?E\+?\d{1,3}|#{3,}", re.IGNORECASE)
WITH_POINT = re.compile(r"\d+\.0", re.ASCII)  # how programs write a whole number
SUSPECT = re.compile(r"[#?]|err:|\.0\Z|\de", re.IGNORECASE)  # other texts need no check
QUESTION_MARKS = re.compile(r"[?\s]*\?\?[?\s]*")
TEXT_GUARD = re.compile(r'="([^"]*)"')  # how programs keep Excel from turning a code into a number
# A replacement character, a question mark inside a Persian word, or UTF-8 that was opened as Windows-1252 or -1256.
GARBLED = re.compile(r"\ufffd|[ء-ی]\?+[ء-ی]|(?:[ØÙÚÛ][^\x00-\x7f]){2}|[طظ][§¨±³¯„…†‡ˆ][طظغع]")
FULL_WIDTH = {code: code - 0xFEE0 for code in range(0xFF01, 0xFF5F)}  # to ASCII; some keyboards write them
INVISIBLE = "\u200c\u200e\u200f\ufeff \t\r\n\u00a0"
NO_SIGNS = f"{INVISIBLE}-–—−ـ_"
NONE = {"ندارد", "نداریم", "نامشخص", "نامعلوم", "هیچ", "فاقد", "ندارم", "none", "n/a", "null", "unknown"}
OLDEST_YEAR = 1600  # earlier years are not Gregorian
JULIAN_BEGIN = 1_753_507  # days from March of the year -4800 to the first one that Python counts
LARGEST_WHOLE = 10**15  # spreadsheets keep fifteen digits
LONGEST = 10_000  # characters; no field takes more
LONGEST_FAULT = 40  # characters; longer ones are texts


@dataclass(frozen=True)
class Fault:
    """An unreliable cell, with the reason.

    A merged cell has the ``origin`` that it shows, and ``is_across`` if that comes from another column.
    """

    reason: Any
    value: str = ""
    origin: Any = ""
    is_across: bool = False

    def refusal(self) -> ValidationError:
        return ValidationError(self.reason, code="cell", params={"value": self.value})


@dataclass(frozen=True)
class Figure:
    """A number as its format shows it: 0.85 formatted as a percent is 85 with the unit ``%``.

    ``scale``: by how much the format divides the stored number.
    """

    value: Decimal
    unit: str = ""
    scale: int = 1

    def __str__(self) -> str:
        return f"{self.value.normalize():f}{'' if self.unit == '%' else ' '}{self.unit}".strip()


def is_merged(cell: Any) -> bool:
    return isinstance(cell, Fault) and cell.reason is MERGED


def unmerged(cell: Any) -> Any:
    """A value that is merged over rows counts for each of them; one merged over columns only for the first."""
    if not is_merged(cell):
        return cell
    return "" if cell.is_across else cell.origin


def judged(value: Any) -> Any:
    """The value as it came, or its fault."""
    if isinstance(value, str):
        text = unescaped(value)
        if text.startswith('="') and (guarded := TEXT_GUARD.fullmatch(text.strip())) and text == value:
            text = guarded[1]
        if not text.isascii() and GARBLED.search(text):
            return Fault(LOST)
        return judged_text(text.strip()) if len(text) <= LONGEST_FAULT else text[:LONGEST]
    if isinstance(value, float) and abs(value) >= LARGEST_WHOLE:
        return Fault(SHORTENED, f"{value:.5E}")
    if isinstance(value, dt.date) and value.year < OLDEST_YEAR:
        return as_typed(value)
    return Fault(LOST_DAY) if value == dt.time() else value


def as_typed(day: dt.date) -> str:
    """Recover the typed date: LibreOffice reads ``1403-02-26`` as a date in the Julian calendar."""
    count = day.toordinal() + JULIAN_BEGIN
    year = (4 * count + 3) // 1461
    rest = count - 1461 * year // 4
    month = (5 * rest + 2) // 153
    return f"{year - 4800 + month // 10}/{(month + 2) % 12 + 1:02}/{rest - (153 * month + 2) // 5 + 1:02}"


def judged_text(text: str) -> Any:
    if not SUSPECT.search(text):
        return text
    if ERRORS.fullmatch(text):
        return Fault(ERROR, text)
    if EXPONENT.fullmatch(text):
        return whole_number(text) or Fault(SHORTENED, text)
    if QUESTION_MARKS.fullmatch(text):
        return Fault(LOST)
    return text[:-2] if WITH_POINT.fullmatch(text) else text


def whole_number(text: str) -> str:
    """``1.0007100014E+10`` with all its digits; '' when some are gone."""
    mantissa, _sign, power = text.upper().partition("E")
    part = re.sub(r"\D", "", mantissa[1:])
    is_whole = power and len(part) == int(power)
    return mantissa[0] + part if is_whole else ""


def cell_text(value: Any) -> str:
    """The cell as text, with whole floats as integers. Raises ValidationError for a ``Fault``."""
    if value is None:
        return ""
    if isinstance(value, Fault):
        raise value.refusal()
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    if isinstance(value, dt.datetime) and value.time() == dt.time():
        value = value.date()
    return str(value)


def is_blank(value: Any) -> bool:
    """Whether the cell is empty or a placeholder dash."""
    return value is None or (isinstance(value, str) and not value.strip(NO_SIGNS))


def says_none(value: Any) -> bool:
    """Whether somebody has written a dash or a word for nothing, and not just left the cell empty."""
    return isinstance(value, str) and says_nothing(value) and bool(value.strip(INVISIBLE))


def says_nothing(value: Any) -> bool:
    """Blank, or a word for it."""
    return is_blank(value) or (isinstance(value, str) and len(value) < LONGEST_FAULT and value.strip().lower() in NONE)
