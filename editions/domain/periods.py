"""The periods that a status report can be asked for by name: quarters, months, and the time since a meeting."""

import datetime as dt
from dataclasses import dataclass

from django.db.models import Min
from django.utils import timezone
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.domain.progress.figures import default_day
from actionplans.models import ProgressEntry
from council.models import Meeting, ProgramYear
from persian.jalali import month_bounds, month_of_year, quarter_bounds, today, years_of_quarter

SINCE_MEETING = "meeting"
SEASONS = {1: gettext_lazy("spring"), 2: gettext_lazy("summer"), 3: gettext_lazy("autumn"), 4: gettext_lazy("winter")}
SECOND_CALL = 2
ONE_DAY = dt.timedelta(days=1)


@dataclass(frozen=True)
class CalendarPeriod:
    """A quarter or a month. ``name`` is its ``?period=``, such as ``q3`` or ``m9``."""

    name: str
    title: str
    first: dt.date
    end: dt.date

    @property
    def has_begun(self) -> bool:
        return self.first <= today()

    @property
    def is_finished(self) -> bool:
        return self.end < today()

    @property
    def last(self) -> dt.date:
        """The last day that a report can cover."""
        return min(self.end, today())


def has_status_report(year: ProgramYear) -> bool:
    has_begun = year.start <= today()
    return has_begun and year.state in (ProgramYear.State.RUNNING, ProgramYear.State.CLOSED)


def quarters(year: ProgramYear) -> list[CalendarPeriod]:
    found = []
    for number, season in SEASONS.items():
        title = _("%(season)s %(year)s") % {"season": season, "year": years_of_quarter(year.year, number)}
        found.append(CalendarPeriod(f"q{number}", capfirst(title), *quarter_bounds(year.year, number)))
    return found


def months(year: ProgramYear) -> list[CalendarPeriod]:
    return [
        CalendarPeriod(f"m{number}", month_of_year(year.year, number), *month_bounds(year.year, number))
        for number in range(1, 13)
    ]


def find_calendar_period(year: ProgramYear, name: str) -> CalendarPeriod | None:
    return next((period for period in quarters(year) + months(year) if period.name == name), None)


def days_since_meeting(year: ProgramYear, meeting: Meeting | None = None) -> tuple[dt.date, dt.date]:
    """The first and last day of what is new at ``meeting``, or today without one. At most two queries.

    It begins after the meeting before, or on the earlier day of a report that was entered too late for that meeting.
    """
    day = min(meeting.held_on, today()) if meeting else today()
    last = min(day, default_day(year))
    previous = last_meeting_before(meeting.held_on if meeting else day)
    if previous is None:
        return year.start, last
    days = [previous.held_on + ONE_DAY, oldest_unseen_day(year, previous, day), last]
    return max(year.start, min(filter(None, days))), last


def last_meeting_before(day: dt.date) -> Meeting | None:
    """One that took place. A first call that lacked a quorum, and left its agenda to a second, heard no report."""
    held = Meeting.objects.filter(state__in=Meeting.AFTER, held_on__lt=day)
    return held.exclude(agenda__carried_to__meeting__call=SECOND_CALL).order_by("-held_on", "-number").first()


def oldest_unseen_day(year: ProgramYear, previous: Meeting, until: dt.date) -> dt.date | None:
    """Of the reports entered between the start of ``previous`` and the end of the day ``until``.

    Without a start time, the meeting's whole day counts as after it: a report is better shown twice than never.
    """
    zone = timezone.get_default_timezone()
    begun_at = dt.datetime.combine(previous.held_on, previous.starts_at or dt.time.min, zone)
    ended_at = dt.datetime.combine(until + ONE_DAY, dt.time.min, zone)
    reports = ProgressEntry.objects.counting().until_stop().filter(activity__plan__year=year)
    unseen = reports.filter(recorded_at__gte=begun_at, recorded_at__lt=ended_at)
    day: dt.date | None = unseen.aggregate(day=Min("as_of"))["day"]
    return day


def year_reported_at(meeting: Meeting) -> ProgramYear:
    """The meeting's own year; but a meeting that is still planning its year hears of the one before."""
    year = meeting.year
    if has_status_report(year) and year.start <= meeting.held_on:
        return year
    earlier = ProgramYear.objects.filter(year=year.year - 1).first()
    return earlier if earlier and has_status_report(earlier) else year
