"""Values as people type or format them in cells: days with a time, numbers with a unit, several names at once."""

import datetime as dt
import re
from collections.abc import Callable
from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError
from django.utils import timezone
from django.utils.translation import gettext as _

from persian.amounts import ONE_POINT, read_number, unclear
from persian.jalali import parse_any_day
from persian.text import plain
from persian.times import HALF_OF_DAY, read_time
from spreadsheets.reading.cells import FULL_WIDTH, Figure, cell_text

# Where a cell has its time. Without a colon or the word for hour, it is what follows a complete date.
TIME = re.compile(
    r"(?:(?:تا )?ساعت ?|at |T|(?<![\d:]))(?P<time>\d{1,2}:\d\d(?::\d\d(?:\.\d+)?)?)"
    rf"(?P<zone>Z|[-+]\d\d:\d\d(?=\Z))? ?(?P<half>{HALF_OF_DAY})?",
    re.IGNORECASE,
)
HOUR = re.compile(rf"(?:تا )?ساعت ?(?P<time>\d+(?:[.٫/]\d+)?) ?(?P<half>{HALF_OF_DAY})?", re.IGNORECASE)
AFTER_DATE = re.compile(
    rf"(?:\d{{8}}|\d+[-/.]\d+[-/.]\d+)[ ,،–-]+(?P<whole>(?P<time>\d\d?[.٫]?\d\d) ?(?P<half>{HALF_OF_DAY})?)",
    re.IGNORECASE,
)
LAST_MINUTE = dt.time(23, 59)
PERCENT = "%"
PERCENT_WORDS = re.compile(r"[%٪]|درصد|per ?cent", re.IGNORECASE)
QUANTITY = re.compile(r"(?P<before>[%٪]?) ?(?P<number>[-+−]?\d(?:[\d٬،,'’ .٫/]*\d)?) ?(?P<unit>[^\d]*)")
DECIMAL_COMMA = re.compile(r"[-+−]?\d+[,،]\d\d?")
SEPARATOR = re.compile(r"(\s*[؛;|\n،,•]\s*|\s+(?:و|and|&)\s+|\s*[/+\\]\s*|\s*[-–—]\s*)", re.IGNORECASE)
CLEAR_SEPARATOR = re.compile(r"[؛;|\n،,•]")
LONGEST_NAME = 8  # parts


def moment_of(cell: Any) -> tuple[dt.date | None, dt.time | None]:
    """The day, and the time where the cell has one. Raises ValueError for what is no day."""
    if isinstance(cell, dt.datetime):
        return cell.date(), None if cell.time() == dt.time() else cell.time().replace(second=0, microsecond=0)
    if isinstance(cell, dt.date):
        return cell, None
    text = plain(cell_text(cell))
    found = TIME.search(text) or HOUR.search(text) or AFTER_DATE.fullmatch(text)
    if found is None:
        return parse_any_day(text) if text else None, None
    start, end = found.span("whole" if found.re is AFTER_DATE else 0)
    day = parse_any_day(f"{text[:start]} {text[end:]}".strip(" -–—,،_|()"))
    moment = dt.datetime.combine(day, time_of(found["time"] + (found["half"] or "")) or dt.time())
    if zone := found.groupdict().get("zone"):
        moment = timezone.make_naive(dt.datetime.fromisoformat(moment.isoformat() + zone.upper()))
    return moment_of(moment)


def time_of(cell: Any) -> dt.time | None:
    """The time in a cell of its own. 24:00 is the day's last minute."""
    return read_time(cell_text(cell), midnight=LAST_MINUTE)


def day_of(cell: Any) -> dt.date | None:
    return moment_of(cell)[0]


def quantity_of(cell: Any, *, is_percent: bool = False) -> tuple[Decimal | None, str]:
    """The number and the unit beside it: «۲۳۱ نفر», «85%», or what the cell's format shows. Percent is ``%``.

    ``33.333`` could be thousands and is refused, unless it ``is_percent``.
    """
    if isinstance(cell, Figure):
        return cell.value, unit_key(cell.unit)
    if isinstance(cell, int | float) and not isinstance(cell, bool):
        return Decimal(f"{cell:.15g}"), ""
    text = plain(cell_text(cell)).translate(FULL_WIDTH)
    found = QUANTITY.fullmatch(text) if len(text) < 100 else None
    if found is None:
        return read_number(text), ""
    unit = unit_key(found["before"] + found["unit"])
    if ONE_POINT.fullmatch(found["number"]) and unit != PERCENT and not is_percent:
        raise unclear(found["number"])
    if DECIMAL_COMMA.fullmatch(found["number"]):
        raise ValidationError(_("Use a decimal point, as in 62.5, not a comma."), code="invalid")
    if unit and unit != PERCENT and not re.fullmatch(r"[^\W\d][\w ()/.]*|[﷼$€£]", unit):
        raise ValidationError(_("Enter a number with up to two decimal places."), code="invalid")
    return read_number(found["number"], places=20), unit


def unit_key(text: str) -> str:
    text = plain(text).strip("() ")
    return PERCENT if PERCENT_WORDS.fullmatch(text) else text


def split_names(text: str, is_known: Callable[[str], bool]) -> list[str]:
    """«دانشگاه و اداره کل فنی و حرفه‌ای»: split at separators and conjunctions, but never inside a known name.

    What is not known stays together across conjunctions, dashes and slashes, which may be part of its name.
    """
    if is_known(text):
        return [text]
    names: list[str] = []
    pieces = SEPARATOR.split(text)
    start = 0
    is_open = False
    while start < len(pieces):
        ends = range(min(len(pieces), start + 2 * LONGEST_NAME - 1), start, -2)
        known = next((end for end in ends if pieces[start] and is_known("".join(pieces[start:end]))), None)
        if known is None and is_open and not CLEAR_SEPARATOR.search(pieces[start - 1]):
            names[-1] += pieces[start - 1] + pieces[start]
        else:
            names.append("".join(pieces[start : known or start + 1]))
        start = (known or start + 1) + 1
        is_open = known is None and bool(names[-1])
    return [name for one in names if (name := re.sub(r"\Aو\s+", "", one.strip()))]
