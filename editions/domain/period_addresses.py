"""What the address of a status file asks for, and the address of what a form or a link offers."""

import datetime as dt
import re
from collections.abc import Mapping
from dataclasses import dataclass

from django.core.validators import slug_re
from django.http import Http404
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import AnyUser
from actionplans.domain.progress.figures import default_day
from council.models import Meeting, ProgramYear
from editions.domain.periods import SINCE_MEETING, days_since_meeting, find_calendar_period, year_reported_at
from persian.jalali import format_day, today
from reports.domain.days import DayRefusedError, asked_day

PERIOD_PARAMETERS = ("from", "funder", "period", "meeting")
MEETING_KEY = re.compile(r"([0-9]{4})-([0-9]{2})")
Query = Mapping[str, str]


@dataclass(frozen=True)
class Scope:
    """What a status file covers. Without ``first`` it is the state on the day ``last``."""

    year: ProgramYear
    first: dt.date | None
    last: dt.date
    funder: str = ""
    meeting: Meeting | None = None

    def url(self, view: str) -> str:
        """With days and not a period's name, so that a link keeps its meaning when it is opened weeks later."""
        query = {
            "from": self.first and format_day(self.first, "iso"),
            "as_of": format_day(self.last, "iso"),
            "funder": self.funder,
            "meeting": self.meeting and self.meeting.key,
        }
        return reverse(view, args=[self.year.year], query={name: value for name, value in query.items() if value})

    @property
    def file_name(self) -> str:
        """Without an extension."""
        days = [format_day(day, "iso") for day in (self.first, self.last) if day]
        return "-".join(filter(None, ["state", *days, self.funder]))


def period_name(query: Query) -> str:
    """Empty if the address gives its days. A meeting without a first day stands for its own period."""
    is_own_period = query.get("meeting") and not query.get("from", "").strip()
    return query.get("period") or (SINCE_MEETING if is_own_period else "")


def read_scope(year: ProgramYear, query: Query, user: AnyUser) -> Scope:
    """Raises DayRefusedError with a sentence, or Http404. Whether the funder has a budget line is not checked."""
    funder = query.get("funder", "")
    if funder and not slug_re.match(funder):
        raise Http404
    meeting = find_meeting(query["meeting"], user) if query.get("meeting") else None
    name = period_name(query)
    if meeting and name == SINCE_MEETING and meeting.year == year:
        year = year_reported_at(meeting)
    first, last = named_days(year, name, meeting) if name else typed_days(year, query)
    if funder and first is None:
        first = year.start
    return Scope(year, first, last, funder, meeting)


def find_meeting(key: str, user: AnyUser) -> Meeting:
    """A draft is unknown to the public, like its page. The caches keep apart readers with different permissions."""
    parts = MEETING_KEY.fullmatch(key)
    if parts is None:
        raise Http404
    meetings = Meeting.objects.visible_to(user).exclude(state=Meeting.State.CANCELLED).select_related("year")
    meeting: Meeting | None = meetings.filter(year__year=int(parts[1]), number=int(parts[2])).first()
    if meeting is None:
        raise Http404
    return meeting


def typed_days(year: ProgramYear, query: Query) -> tuple[dt.date | None, dt.date]:
    last = asked_day(year, query.get("as_of")) or default_day(year)
    first = asked_day(year, query.get("from"))
    require_begun(year)
    if first and first > last:
        raise DayRefusedError(_("The period’s first day must not be after its last day."), query["from"])
    return first, last


def named_days(year: ProgramYear, name: str, meeting: Meeting | None = None) -> tuple[dt.date, dt.date]:
    require_begun(year)
    if name == SINCE_MEETING:
        if meeting and meeting.held_on < year.start:
            text = _("This year begins on %(day)s, after that meeting.") % {"day": format_day(year.start)}
            raise DayRefusedError(text, format_day(meeting.held_on, "iso"))
        return days_since_meeting(year, meeting)
    period = find_calendar_period(year, name)
    if period is None:
        raise DayRefusedError(_("There is no such period. Use q1 to q4, m1 to m12, or meeting."), name)
    if not period.has_begun:
        text = _("This period begins on %(day)s, so it has no report yet.") % {"day": format_day(period.first)}
        raise DayRefusedError(text, format_day(period.first, "iso"))
    return period.first, period.last


def require_begun(year: ProgramYear) -> None:
    if today() < year.start:
        text = _("This year begins on %(day)s, so it has no status report yet.")
        raise DayRefusedError(text % {"day": format_day(year.start)}, "")
