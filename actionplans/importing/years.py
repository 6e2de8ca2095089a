"""Which year a file of plans is about, and which of its rows have work in that year."""

import re
from collections import Counter
from dataclasses import dataclass

from django.utils.translation import gettext as _

from actionplans.importing.dates import DATE_COLUMNS, expand_short_dates, row_period
from actionplans.importing.periods import named_year
from persian.digits import localised
from persian.jalali import year_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Missing
from spreadsheets.reading.columns import question_key

ANY_YEAR = re.compile(r"\d{4}")


@dataclass(frozen=True)
class Span:
    """The years in which a row's work starts and ends; None for an open end."""

    first: int | None
    last: int | None

    @property
    def years(self) -> set[int]:
        return {year for year in (self.first, self.last) if year}

    def touches(self, year: int) -> bool:
        return (self.first or year) <= year <= (self.last or year)


def row_span(line: Line, year: int) -> Span | None:
    """None if the row's dates name no year, cannot be read or are in the wrong order."""
    quiet = line.quiet()
    quiet.merged = line.merged
    named = [line.cells[name] for name in DATE_COLUMNS if ANY_YEAR.search(quiet.text(name)) and line.has(name)]
    start, finish = row_period(quiet, next(filter(None, map(named_year, named)), year))
    span = Span(year_of(start) if start else None, year_of(finish) if finish else None)
    if not span.years or quiet.checked.missing or (start and finish and start > finish):
        return None
    return span if named or not span.touches(year) else None


def lines_in_year(lines: list[Line], year: int) -> tuple[int, set[Line]]:
    """The year that the file is about, and the rows with work in it. The other rows are listed as skipped."""
    expand_short_dates(lines, year)
    spans = {line: span for line in lines if (span := row_span(line, year))}
    source = file_year(lines, list(spans.values()), year)
    outside = {line: span for line, span in spans.items() if not span.touches(source)}
    text = _("This row belongs to %(other)s. Only rows for %(year)s are imported.")
    for line, span in outside.items():
        line.skip(text % {"other": localised(min(span.years)), "year": localised(source)})
    return source, set(lines) - outside.keys()


def file_year(lines: list[Line], spans: list[Span], year: int) -> int:
    """Another year only if no work touches this one. A file that could be either is asked about."""
    if not spans or any(span.years == {year} for span in spans):
        return year
    other = Counter(one for span in spans for one in sorted(span.years) if one != year).most_common(1)[0][0]
    if any(span.touches(year) for span in spans):
        if sum(span.years == {other} for span in spans) * 2 <= len(spans):
            return year
    elif len(spans) * 2 >= sum(any(map(line.has, DATE_COLUMNS)) for line in lines):
        return other
    key = question_key("year", str(other))
    years = {"year": localised(year), "other": localised(other)}
    choices = {
        str(year): _("%(year)s: use only the work that falls in this year") % years,
        str(other): _("%(other)s: move its dates to %(year)s") % years,
    }
    answer = lines[0].answers.values.get(key, "")
    if answer in choices:
        return int(answer)
    lines[0].checked.ask(Missing(key, _("Which year was this file written for?"), tuple(choices.items())))
    return year
