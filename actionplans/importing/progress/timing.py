"""Which year, sheet and day a progress file is about. People reuse last year's file, and last month's."""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from actionplans.importing.periods import FOUR_DIGITS, named_year
from actionplans.importing.progress.percentages import COLUMN
from actionplans.importing.rows import PlanRow
from actionplans.models import ProgressEntry
from council.models import ProgramYear
from persian.digits import localised
from persian.forms import JalaliDateField
from persian.jalali import format_day, month_bounds, today, year_of
from persian.text import plain, search_key
from persian.typed_days import MONTHS
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.importing.values import day_of
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.columns import PASSED, head_key, question_key
from spreadsheets.reading.sheets import Sheet

Span = tuple[dt.date, dt.date]
ALL_SHEETS = "all"
DATE = re.compile(r"(?<!\d)(?:\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.]\d{4})(?!\d)")
MONTH = re.compile(
    rf"(?:\b(?:ماه|پایان|تا|لغایت|of|until) |(?<!\d)\d\d? )?\b(?P<name>{'|'.join(MONTHS)})"
    r"(?: ?ماه)?\b(?: (?:سال )?(?P<year>1[34]\d\d))?"
)


def choose_sheet(rows: list[PlanRow], year: ProgramYear, checked: Checked, answers: Answers) -> list[PlanRow]:
    """Return the rows of one sheet, if the file seems to have a sheet for each month."""
    names = list(dict.fromkeys(row.line.sheet.name for row in rows))
    if len(names) < 2 or not (have_different_days(rows, year) or have_same_activities(rows)):
        return rows
    chosen = ask_for_sheets(names, checked, answers)
    return [row for row in rows if row.line.sheet.name in chosen]


def ask_for_sheets(names: list[str], checked: Checked, answers: Answers) -> list[str]:
    """Return the names of the sheets to read; none while that is being asked."""
    choices = {str(place): name for place, name in enumerate(names)}
    key = question_key("progress_sheet", *names)
    answer = answers.values.get(key, "")
    if answer == ALL_SHEETS:
        return names
    if answer not in choices:
        title = _("The sheets seem to be for different dates. Which one should be imported?")
        hint = _("Each import is for one date. For another month, upload the file again.")
        checked.ask(Missing(key, title, (*choices.items(), (ALL_SHEETS, _("All of them"))), hint))
        return []
    for name in (name for name in names if name != choices[answer]):
        checked.skipped.add(_("You chose to skip it."), name)
    return [choices[answer]]


def have_different_days(rows: list[PlanRow], year: ProgramYear) -> bool:
    return len({max(days) for sheet in list_sheets(rows) if (days := find_named_days(sheet, year))}) > 1


def have_same_activities(rows: list[PlanRow]) -> bool:
    sheets_by_activity: dict[tuple[object, str], set[str]] = defaultdict(set)
    for row in (row for row in rows if row.line.has(COLUMN)):
        sheets_by_activity[row.plan, head_key(row.line.text("activity"))].add(row.line.sheet.name)
    return any(len(names) > 1 for names in sheets_by_activity.values())


def confirm_year(rows: list[PlanRow], source: int, year: int, checked: Checked, answers: Answers) -> None:
    """Plans keep their titles, so last year's sheet fits too. ``source``: the year that the rows' dates are in."""
    titled = {one for sheet in list_sheets(rows) for one in find_titled_years(sheet)}
    named = [source, *(row.year for row in rows), *([] if year in titled else sorted(titled))]
    other = next((one for one in named if one and one != year), None)
    if other is None:
        return
    years = {"other": localised(other), "year": localised(year)}
    key = question_key("progress_year", str(other))
    answer = answers.values.get(key, "")
    if answer == str(other):
        text = _("This page imports progress for %(year)s. Open “Record progress” for %(other)s, and import it there.")
        checked.refuse("", 0, "", [text % years])
    elif answer != str(year):
        title = _("The file names %(other)s. Which year’s progress does it give?") % years
        checked.ask(Missing(key, title, ((str(year), years["year"]), (str(other), years["other"]))))


def list_sheets(rows: list[PlanRow]) -> list[Sheet]:
    return list({id(row.line.sheet): row.line.sheet for row in rows}.values())


def find_titled_years(sheet: Sheet) -> Iterator[int]:
    """A full date in a title may be the day on which the report was written, so it names no year."""
    for text in (read_progress_heading(sheet), sheet.title, *list_titles(sheet)):
        for digits in FOUR_DIGITS.findall(DATE.sub("", plain(text))):
            if year := named_year(digits):
                yield year


def read_progress_heading(sheet: Sheet) -> str:
    table = sheet.table
    return table.heads[table.names.index(COLUMN)] if COLUMN in table.names else ""


def list_titles(sheet: Sheet) -> list[str]:
    return [text for row, text in sheet.table.titles if row < sheet.table.head_row]


def settle_day(rows: list[PlanRow], year: ProgramYear, checked: Checked, answers: Answers) -> dt.date | None:
    """Return the reports' date, or None while it is being asked.

    If the file names another month or date than the one entered, its own is proposed.
    """
    day = read_day("as_of", year, checked, answers)
    spans = [span for sheet in list_sheets(rows) for span in find_named_days(sheet, year)]
    if day is None or not spans or any(first <= day <= last for first, last in spans):
        return day
    own = min(max(last for _first, last in spans), today())
    key = question_key("progress_day", own.isoformat())
    if key in answers.values:
        return read_day(key, year, checked, answers)
    hint = _("The file seems to be for %(own)s, but the upload page had %(entered)s. Enter the right date.")
    hint %= {"own": format_day(own), "entered": format_day(day)}
    checked.ask(Missing(key, _("Progress date (for all rows)"), hint=hint, said=format_day(own, "numeric")))
    return None


def read_day(key: str, year: ProgramYear, checked: Checked, answers: Answers) -> dt.date | None:
    """Return the date that was typed, or ask for it again without losing the file."""
    typed = answers.values.get(key, "")
    try:
        day: dt.date = JalaliDateField().clean(typed)
        ProgressEntry(as_of=day).check_date(year)
    except ValidationError as refusal:
        checked.ask(Missing(key, _("Progress date (for all rows)"), hint=refusal.messages[0], said=typed))
        return None
    return day


def find_named_days(sheet: Sheet, year: ProgramYear) -> list[Span]:
    """Return the begun months and days of the year that the column of progress names, or else the rest of the sheet."""
    in_heading = read_spans(read_progress_heading(sheet), year.year, is_label=True)
    around = [
        *read_spans(sheet.title, year.year, is_label=True),
        *(span for text in (*list_titles(sheet), *list_constants(sheet)) for span in read_spans(text, year.year)),
    ]
    for spans in (in_heading, around):
        if begun := [span for span in spans if year_of(span[0]) == year.year and span[0] <= today()]:
            return begun
    return []


def list_constants(sheet: Sheet) -> Iterator[str]:
    """Yield the value of each unread column that is the same in all rows, as a report's date is."""
    table = sheet.table
    for place in (place for place, name in enumerate(table.names) if name in (None, PASSED)):
        cells = table.column(place)
        texts = set(map(cell_text, cells))
        if len(cells) == len(table.rows) and len(texts) == 1:
            yield texts.pop()


def read_spans(text: str, year: int, *, is_label: bool = False) -> list[Span]:
    """Return the text's dates and its last month. In prose, a bare «مهر» may be a name, and is not read."""
    spans = []
    for date in DATE.findall(plain(text)):
        with suppress(ValueError):
            if day := day_of(date):
                spans.append((day, day))
    words = search_key(text)
    months = [
        month_bounds(named_year(found["year"]) or year, MONTHS[found["name"]])
        for found in MONTH.finditer(words)
        if is_label or found[0] != found["name"] or found[0] == words
    ]
    return spans + months[-1:]
