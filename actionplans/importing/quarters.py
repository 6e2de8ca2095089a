"""Q1 to Q4 may be quarters of the Jalali or the Gregorian year."""

import re

from django.utils.translation import gettext as _

from actionplans.importing.columns import MONTH_COLUMNS
from actionplans.importing.dates import DATE_COLUMNS, is_marked
from actionplans.importing.periods import FOUR_DIGITS, GREGORIAN_YEAR
from persian.digits import localised
from persian.jalali import year_bounds
from persian.text import plain
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Missing
from spreadsheets.reading.columns import question_key
from spreadsheets.reading.sheets import Sheet

LATIN_QUARTER = re.compile(r"\bq ?([1-4])\b", re.IGNORECASE)
JALALI = "jalali"


def settle_quarters(sheet: Sheet, lines: list[Line], year: int) -> None:
    """Ask for the calendar, and write Gregorian quarters into the cells with their year, as “Q2 2027”."""
    heads = dict(zip(sheet.table.names, sheet.table.heads, strict=True))
    marks = [name for name in MONTH_COLUMNS if LATIN_QUARTER.search(plain(heads.get(name, "")))]
    cells = [(line, name) for line in lines for name in DATE_COLUMNS if is_yearless_quarter(line, name)]
    if not cells and not any(is_marked(line, name) for line in lines for name in marks):
        return
    calendar = ask_for_calendar(sheet, lines[0], year)
    if not calendar.isdecimal():
        return
    for line, name in cells:
        line.cells[name] = LATIN_QUARTER.sub(rf"Q\1 {calendar}", plain(line.text(name)))
    for line in lines:
        marked = [name.removeprefix("quarter_") for name in marks if is_marked(line, name)]
        if marked and not line.has("period"):
            line.cells["period"] = f"Q{marked[0]} {calendar} to Q{marked[-1]} {calendar}"
        for name in marks:
            line.cells.pop(name, None)
            line.merged.pop(name, None)


def is_yearless_quarter(line: Line, name: str) -> bool:
    cell = line.cells.get(name)
    text = plain(cell) if isinstance(cell, str) else ""
    return bool(LATIN_QUARTER.search(text)) and not (GREGORIAN_YEAR.search(text) or FOUR_DIGITS.search(text))


def ask_for_calendar(sheet: Sheet, line: Line, year: int) -> str:
    """Return JALALI, a Gregorian year, or '' while it is being asked. A sheet that names only Jalali years is clear."""
    around = plain(" ".join([sheet.title, *sheet.table.heads, *(text for _row, text in sheet.table.titles)]))
    named = sorted(set(GREGORIAN_YEAR.findall(around)))
    choices = {JALALI: _("Jalali: Q1 is Farvardin to Khordad")}
    for gregorian in named or [str(day.year) for day in year_bounds(year)]:
        choices[gregorian] = _("Gregorian: Q1 is January to March %(year)s") % {"year": localised(gregorian)}
    key = question_key("calendar", sheet.name)
    answer = JALALI if FOUR_DIGITS.search(around) and not named else line.answers.values.get(key, "")
    if answer == JALALI:
        line.checked.note(_("Q1 to Q4 are read as quarters of the Jalali year: Q1 is Farvardin to Khordad."))
    if answer in choices:
        return answer
    title = _("Which calendar are the quarters Q1 to Q4 in?")
    line.checked.ask(Missing(key, title, tuple(choices.items()), place_of(sheet.name)))
    return ""
