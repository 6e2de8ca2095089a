"""Banks and treasurers shorten Jalali years: 04/08/07. A payment is recent, which settles the century."""

import datetime as dt
import re
from typing import Any

from django.utils.translation import gettext as _

from persian.jalali import read_year, today, year_of
from persian.short_years import SHORT_DATE, match_year
from persian.text import plain
from spreadsheets.importing.rows import Line
from spreadsheets.importing.values import day_of
from spreadsheets.payments.words import years_in
from spreadsheets.reading.cells import cell_text

RECENT_YEARS = 10


def full_year(text: str) -> int | None:
    """The recent or next year that ends in these two or three digits."""
    now = year_of(today())
    return match_year(text, range(now - RECENT_YEARS, now + 2))


def years_of_cell(cell: Any) -> list[int]:
    text = plain(cell_text(cell))
    return years_in(text) or list(filter(None, [full_year(text) or read_year(text)]))


def payment_day(line: Line) -> dt.date | None:
    cell = line.cell("paid_on")
    text = plain(cell) if isinstance(cell, str) else ""
    found = None if re.search(r"\d{4}", text) else SHORT_DATE.search(text)
    if not (found and (year := full_year(found["year"]))):
        return line.day("paid_on")
    line.warn(_("The year is shortened, so the date is read as a Jalali year/month/day. Check it."))
    return line.read("paid_on", lambda _cell: day_of(text.replace(found[0], f"{year}{found['rest']}")))
