"""Banks and treasurers shorten Jalali years: 04/08/07. A payment is recent, which usually settles the reading."""

import datetime as dt
import re
from collections.abc import Iterable
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from persian.jalali import format_day, read_year, to_gregorian, today, year_of
from persian.short_years import SHORT_DATE, match_year
from persian.text import plain
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.importing.values import day_of
from spreadsheets.payments.words import years_in
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.columns import question_key

RECENT_YEARS = 10
PLAUSIBLE_AGE = dt.timedelta(days=3 * 365)  # of a payment, if its date is read in an unusual order
USUAL = "ymd"
ORDERS = {
    USUAL: gettext_lazy("Jalali year/month/day"),
    "dmy": gettext_lazy("Jalali day/month/year"),
    "gregorian dmy": gettext_lazy("Gregorian day/month/year"),
    "gregorian mdy": gettext_lazy("Gregorian month/day/year"),
}


def full_year(text: str) -> int | None:
    """The recent or next year that ends in these two or three digits."""
    now = year_of(today())
    return match_year(text, range(now - RECENT_YEARS, now + 2))


def years_of_cell(cell: Any) -> list[int]:
    text = plain(cell_text(cell))
    return years_in(text) or list(filter(None, [full_year(text) or read_year(text)]))


def find_short_date(line: Line) -> re.Match[str] | None:
    """The row's date, if it begins with a shortened Jalali year."""
    cell = line.cell("paid_on")
    text = plain(cell) if isinstance(cell, str) else ""
    found = None if re.search(r"\d{4}", text) else SHORT_DATE.search(text)
    return found if found and full_year(found["year"]) else None


def read_in_order(date: str, order: str) -> dt.date | None:
    parts = dict(zip(order[-3:], re.findall(r"\d+", date), strict=True))
    month, day = int(parts["m"]), int(parts["d"])
    try:
        if order.startswith("gregorian"):
            return dt.date(2000 + int(parts["y"]), month, day)
        year = full_year(parts["y"])
        return to_gregorian(year, month, day) if year else None
    except ValueError:
        return None


def find_readings(dates: list[str]) -> dict[str, list[dt.date | None]]:
    """The usual reading, and each different one by which all the dates are recent."""
    readings = {USUAL: [read_in_order(date, USUAL) for date in dates]}
    latest = today()
    for order in ORDERS:
        days = [read_in_order(date, order) for date in dates]
        are_recent = all(day and latest - PLAUSIBLE_AGE <= day <= latest for day in days)
        if are_recent and days not in readings.values():
            readings[order] = days
    return readings


def confirm_order(lines: Iterable[Line], sheet_name: str, checked: Checked, answers: Answers) -> str:
    """Return the order of a sheet's shortened dates: the usual one, also while it is being asked."""
    dates = list(dict.fromkeys(found[0] for found in map(find_short_date, lines) if found))
    if not dates:
        return USUAL
    readings = find_readings(dates)
    key = question_key("date_order", sheet_name)
    order = answers.values.get(key, "") if len(readings) > 1 else USUAL
    if order in readings:
        checked.note(_("Dates with a shortened year are read as: %(order)s.") % {"order": ORDERS[order]})
        return order
    choices = tuple((name, f"{ORDERS[name]}: {format_day(days[0])}") for name, days in readings.items() if days[0])
    title = _("How should a date such as %(date)s be read?") % {"date": f"\u2066{dates[0]}\u2069"}
    checked.ask(Missing(key, title, choices, place_of(sheet_name)))
    return USUAL


def payment_day(line: Line, order: str) -> dt.date | None:
    found = find_short_date(line)
    if found is None:
        return line.day("paid_on")
    if order != USUAL:
        return read_in_order(found[0], order)
    text = found.string.replace(found[0], f"{full_year(found['year'])}{found['rest']}")
    day: dt.date | None = line.read("paid_on", lambda _cell: day_of(text))
    return day
