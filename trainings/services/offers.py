"""How long an offered place is reserved: less as the course nears, and finally first come, first served."""

import datetime as dt
from typing import cast

from django.utils import timezone

from persian.jalali import today
from trainings.models import Course

PART = 4  # an offer takes at most this part of the time that is left, so that several can be asked
SHORTEST = dt.timedelta(hours=12)
NOON = dt.time(12)


def first_day(course: Course) -> dt.datetime:
    """The moment in Tehran at which the course's first day begins."""
    day = cast(dt.date, course.starts_on)  # an announced course has days
    return dt.datetime.combine(day, dt.time(), timezone.get_default_timezone())


def offer_ends(course: Course, now: dt.datetime) -> dt.datetime | None:
    """Until when a place that is offered now is reserved; None when too little time is left to ask one after the other.

    Whoever is asked in the evening has the next morning to answer.
    """
    share = (first_day(course) - now) / PART
    if share < SHORTEST:
        return None
    if course.offer_time <= share:
        return now + course.offer_time
    ends = timezone.localtime(now + share, timezone.get_default_timezone())
    return min(max(ends, dt.datetime.combine(ends.date(), NOON, ends.tzinfo)), now + course.offer_time)


def is_last_call(course: Course, now: dt.datetime) -> bool:
    """Whether free places go to all who wait at once."""
    return course.state == Course.State.OPEN and course.starts_on > today() and offer_ends(course, now) is None


def is_for_all(course: Course, now: dt.datetime) -> bool:
    """Whether a free place was offered to the whole waiting list, first come, first served."""
    return course.asked_all_at is not None and course.taken < course.seats and is_last_call(course, now)
