"""A course's hours are stored as a whole number. Its sessions may add up to a part of an hour less."""

import datetime as dt
from collections.abc import Iterable
from decimal import ROUND_DOWN, Decimal

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from persian.numbers import number

MOST_HOURS = 1000


def total_minutes(sessions: Iterable[tuple[dt.time, dt.time]]) -> int:
    """Add up sessions, each given as its start and end."""
    return sum((end.hour - start.hour) * 60 + end.minute - start.minute for start, end in sessions)


def hours_begun(minutes: int) -> int:
    """The whole hours to store for sessions of this length."""
    return min(max(-(-minutes // 60), 1), MOST_HOURS)


def as_hours(minutes: int) -> Decimal:
    """Hours with up to two decimals, rounded down, as certificates before format 5 state them."""
    return (Decimal(minutes) / 60).quantize(Decimal("0.01"), ROUND_DOWN)


def format_duration(total: int) -> str:
    """200 minutes read “3 hours 20 minutes”."""
    hours, minutes = divmod(total, 60)
    parts = {
        "hours": ngettext("%(shown)s hour", "%(shown)s hours", hours) % {"shown": number(hours)},
        "minutes": ngettext("%(shown)s minute", "%(shown)s minutes", minutes) % {"shown": number(minutes)},
    }
    if hours and minutes:
        return _("%(hours)s %(minutes)s") % parts
    return parts["minutes" if minutes else "hours"]


def stated_minutes(hours: int, session_minutes: int | None) -> int:
    """The length to state in public: that of the sessions if ``hours`` only rounds it up.

    A larger difference is the office's choice, which it confirms when it ends the course.
    """
    if session_minutes and hours_begun(session_minutes) == hours:
        return min(session_minutes, hours * 60)
    return hours * 60
