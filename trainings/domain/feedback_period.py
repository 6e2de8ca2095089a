"""A course takes each kind of feedback for 30 days from its invitation."""

import datetime as dt

from django.db.models import Min
from django.utils import timezone

from persian.jalali import today
from post.models import Message
from trainings.models import Course, CourseFeedback, Enrolment

OPEN_FOR = dt.timedelta(days=30)
HALF_A_YEAR = dt.timedelta(days=182)


def asking_key(enrolment: Enrolment, kind: str) -> str:
    return f"feedback/{enrolment.pk}/{kind}"


def is_closed(course: Course, kind: str) -> bool:
    """Counts from the day the invitations were due, or were queued if that was later.

    Published feedback stays closed when a reopened course ends again. Three queries at most.
    """
    if course.was_reopened and CourseFeedback.objects.published().filter(enrolment__course=course, kind=kind).exists():
        return True
    came = course.enrolments.taught()  # with no-shows, so that a corrected result does not move the period
    people = list(came.only("course", "ended_at"))
    last_day = course.ends_on or today()
    results_on = max((timezone.localdate(one.ended_at) for one in people if one.ended_at), default=last_day)
    if today() < invitation_day(kind, last_day, results_on) + OPEN_FOR:
        return False
    invitations = Message.objects.filter(key__in=[asking_key(one, kind) for one in people])
    first = invitations.aggregate(first=Min("created_at"))["first"]
    return first is None or timezone.localdate(first) + OPEN_FOR <= today()


def invitation_day(kind: str, last_day: dt.date, results_on: dt.date) -> dt.date:
    return results_on + dt.timedelta(days=1) if kind == CourseFeedback.Kind.AFTER else last_day + HALF_A_YEAR
