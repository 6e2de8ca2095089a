"""When an activity is done, as plans say it: a day, «خرداد», «سه‌ماهه دوم», «فروردین تا شهریور», «مهر و آبان»."""

import datetime as dt
import re
from contextlib import suppress
from itertools import pairwise
from typing import Any

from django.utils.translation import gettext as _

from persian.jalali import MAX_YEAR, MIN_YEAR, month_bounds, year_of, years_later
from persian.text import plain, search_key
from persian.typed_days import MONTHS
from spreadsheets.importing.values import day_of
from spreadsheets.reading.cells import cell_text

Period = tuple[dt.date | None, dt.date | None]
NEVER: Period = (None, None)
TO = re.compile(r"\s+(?:تا پایان|تا|الی|لغایت|to|until)\s+|\s*[–—]\s*|\s+-\s+")
BETWEEN_DAYS = re.compile(r"(\d{4}/[\d/]+)\s*-\s*(\d{4}/[\d/]+)")
LISTED = re.compile(r"\s+(?:و|and)\s+|\s*[،,؛;/]\s*")
FOUR_DIGITS = re.compile(r"(?<!\d)(1[34]\d\d)(?!\d)", re.ASCII)
MONTH_NUMBER = re.compile(r"1[34]\d\d\s*[-/]\s*(\d\d?)|(\d\d?)\s*[-/]\s*1[34]\d\d|ماه\s*(\d\d?)")
SILENT = re.compile(r"\b(?:ماه ?های|ماه|سال|از|در|طی|تا|پایان|ابتدای|of|the)\b")
SEASONS = {"بهار": (1, 3), "تابستان": (4, 6), "پاییز": (7, 9), "زمستان": (10, 12)}
PARTS = {"اول": 0, "نخست": 0, "یکم": 0, "دوم": 1, "سوم": 2, "چهارم": 3, "1": 0, "2": 1, "3": 2, "4": 3}
LENGTHS = {
    "سهماهه": 3, "3ماهه": 3, "فصل": 3, "q": 3, "نیمه": 6, "نیمسال": 6, "نیم": 6, "ششماهه": 6, "6ماهه": 6,
    "چهارماهه": 4, "4ماهه": 4,
}  # fmt: skip
ALWAYS = {"کل", "تمام", "همه", "سراسر", "مستمر", "مداوم", "درطول", "طول", "allyear", "year"}
ONE_DAY = dt.timedelta(days=1)


def period_of(cell: Any, year: int) -> Period:
    """First and last day of a period. ``year`` is the default year. Raises ValueError if unreadable."""
    if isinstance(cell, dt.date):
        return day_of(cell), day_of(cell)
    text = plain(cell_text(cell))
    if not text:
        return NEVER
    if months := months_of(text):
        year = named_year(text) or year
        return month_bounds(year, months[0])[0], month_bounds(year, months[1])[1]
    try:
        day = day_of(text)
    except ValueError:
        if period := range_of(text, year) or list_of(text, year):
            return period
        raise
    return day, day


def range_of(text: str, year: int) -> Period | None:
    """«مهر تا آذر», «مهر-آذر». Where only the end names a year, the start may be in the year before."""
    between = BETWEEN_DAYS.fullmatch(text)
    parts = list(between.groups()) if between else TO.split(text.removeprefix("از "))
    if len(parts) != 2 and all(map(months_of, text.split("-"))):
        parts = text.split("-")
    if len(parts) != 2 or not all(parts):
        return None
    first_year, last_year = map(named_year, parts)
    start = period_of(parts[0], last_year or year)[0]
    finish = period_of(parts[1], first_year or year)[1]
    if start and finish and start > finish and last_year and not first_year:
        start = years_later(start, -1)
    return start, finish


def list_of(text: str, year: int) -> Period | None:
    """«مهر و آبان». Raises ValueError for months with a gap, which one activity cannot have."""
    parts = list(filter(None, LISTED.split(text)))
    if len(parts) < 2 or not all(map(months_of, parts)):
        return None
    periods = [period_of(part, named_year(text) or year) for part in parts]
    days = sorted((start, finish) for start, finish in periods if start and finish)
    if any(start > finish + ONE_DAY for (_start, finish), (start, _finish) in pairwise(days)):
        raise ValueError(_("These months are not consecutive. Enter a single period, or use one row per period."))
    return days[0][0], max(finish for _start, finish in days)


def months_of(text: str) -> tuple[int, int] | None:
    """The first and the last month of «خرداد ۱۴۰۳», «سه‌ماهه دوم» or «مستمر»; None for what names a day."""
    if found := MONTH_NUMBER.fullmatch(text):
        month = int(found[1] or found[2] or found[3])
        return (month, month) if 1 <= month <= 12 else None
    words = SILENT.sub(" ", FOUR_DIGITS.sub(" ", search_key(text)))
    key = re.sub(r"\s+", "", words).removeprefix("ماههای")
    if (name := key.removesuffix("ماه")) in MONTHS:
        return MONTHS[name], MONTHS[name]
    if (season := key.removeprefix("فصل")) in SEASONS or key in ALWAYS:
        return SEASONS.get(season, (1, 12))
    for name, length in LENGTHS.items():
        place = PARTS.get(key.removeprefix(name)) if key.startswith(name) else None
        if place is not None and (place + 1) * length <= 12:
            return place * length + 1, (place + 1) * length
    return None


def named_year(cell: Any) -> int | None:
    """The Jalali year that the cell names."""
    if isinstance(cell, dt.date):
        return year_of(day_of(cell))
    found = FOUR_DIGITS.search(plain(cell)) if isinstance(cell, str) else None
    if found and MIN_YEAR <= int(found[1]) <= MAX_YEAR:
        return int(found[1])
    with suppress(ValueError):  # a Gregorian day, or one without separators
        return year_of(day) if isinstance(cell, str | int | float) and (day := day_of(cell)) else None
    return None
