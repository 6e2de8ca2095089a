"""The days on which a supervision visit falls due."""

import datetime as dt

from django.db.models import Min
from django.utils import timezone

from actionplans.models import SupervisionVisit
from core import governance
from council.models import ProgramYear
from persian.jalali import days_in_month, to_gregorian, to_jalali, today

EVERY = 2  # Jalali months


def months_after(day: dt.date, months: int) -> dt.date:
    """The same day so many Jalali months later; the last one of a month that is shorter."""
    year, month, number = to_jalali(day)
    year, month = year + (month - 1 + months) // 12, (month - 1 + months) % 12 + 1
    return to_gregorian(year, month, min(number, days_in_month(year, month)))


def last_visit(year: ProgramYear) -> SupervisionVisit | None:
    """The newest visit of a year, or None. One query."""
    return SupervisionVisit.objects.filter(year=year).order_by("-visited_on", "-pk").first()


def first_day(year: ProgramYear) -> dt.date:
    """There is nothing to supervise until the year has begun and is approved."""
    return max(year.start, year.approved_on or year.start)


def counted_from(year: ProgramYear) -> dt.date:
    """The last visit or ``first_day``, but not before the plans' approval was entered in the portal. Two queries."""
    last = last_visit(year)
    day = last.visited_on if last else first_day(year)
    entered_at = year.plans.aggregate(first=Min("approved_by__recorded_at"))["first"]
    return max(day, timezone.localdate(entered_at)) if entered_at else day


def missed_since(year: ProgramYear) -> list[dt.date]:
    """Every day since the last visit on which another two months had passed without one. Two queries.

    After the year's last day nothing more falls due: visits belong to the implementation. What was due then stays due
    until somebody makes the visit or closes the year.
    """
    since = counted_from(year)
    now = min(today(), year.end)
    missed: list[dt.date] = []
    while (due := months_after(since, EVERY * (len(missed) + 1))) <= now:
        missed.append(due)
    signed_off = governance.handed_over_on() if missed else None
    return [day for day in missed if signed_off is None or day <= signed_off]
