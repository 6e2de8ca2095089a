"""The calendar of the live demo. Pure functions of today's date."""

import datetime as dt
from typing import Any

from persian import jalali

MOST_YEARS = 10  # of a programme: the constraint on ``Cluster.years``
WEEKEND = (3, 4)  # Thursday and Friday
MONTHS = tuple(range(1, 13))
QUARTERS = (3, 6, 9, 12)
HALF_YEARS = (6, 12)
WEEK = dt.timedelta(days=7)


def years_to_add(last_year: int, last_ordinal: int, today: dt.date) -> list[int]:
    """The years after the sample's last, up to next year. The earliest are left out if a programme cannot hold all."""
    if jalali.year_of(today) <= last_year:
        return []
    years = list(range(last_year + 1, jalali.year_of(today) + 2))
    return years[-max(MOST_YEARS - last_ordinal, 2) :]


def working_day(day: dt.date) -> dt.date:
    """The day itself, or the Saturday after it."""
    while day.weekday() in WEEKEND:
        day += dt.timedelta(days=1)
    return day


def day_in(year: int, month: int, day: int) -> dt.date:
    """The first working day from this Jalali date on."""
    return working_day(jalali.to_gregorian(year, month, day))


def next_week(today: dt.date) -> dt.date:
    return working_day(today + WEEK)


def closing_day(year: int) -> dt.date:
    """A year is closed once the next one has reports of its own, so the supervisor always has some to verify."""
    return day_in(year + 1, 3, 5)


def survey_days(year: int) -> tuple[dt.date, dt.date, dt.date]:
    """When a year's survey opens, is due and closes: in time for its results to be verified before the closing day."""
    return day_in(year + 1, 1, 20), day_in(year + 1, 2, 24), day_in(year + 1, 2, 28)


def report_days(year: int, today: dt.date) -> dict[int, dt.date]:
    """The last day of each reported month that is over. Earlier years have fewer reports, which keeps loading quick."""
    months = {0: MONTHS, 1: QUARTERS}.get(jalali.year_of(today) - year, HALF_YEARS)
    ends = jalali.month_ends(year)
    return {month: ends[month - 1] for month in months if ends[month - 1] < today}


def last_month_end(today: dt.date) -> dt.date:
    return today - dt.timedelta(days=jalali.to_jalali(today)[2])


def last_report_day(today: dt.date) -> dt.date:
    """The end of the last month with work to report. No plan begins in Farvardin."""
    end = last_month_end(today)
    return last_month_end(end) if jalali.to_jalali(end)[1] == 1 else end


def moved_to(year: int, row: dict[str, Any], *names: str) -> dict[str, Any]:
    """A row of a sample file with these days moved by whole years, so that the first of them falls in ``year``."""
    later = year - jalali.year_of(row[names[0]])
    return row | {name: jalali.years_later(row[name], later) for name in names}
