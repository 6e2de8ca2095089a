"""Messages to the teacher when a course is cancelled, restored or moved."""

import datetime as dt
import uuid

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from persian.jalali import today
from post.models import Message
from post.outcome import Outcome, can_reach, queue
from post.services import letter
from trainings.models import Course
from trainings.notifications.details import (
    Facts,
    changes_between,
    coming,
    facts_of,
    place_lines,
    session_words,
    with_fee,
)
from trainings.notifications.message_kinds import TEACHER_NEWS
from trainings.notifications.places import CANCELLED, CHANGED, SUBJECTS


def changes_for_teacher(old: Facts, new: Facts) -> list[str]:
    """Dates and places. The fee is no news to a teacher."""
    return changes_between(with_fee(old, 0), with_fee(new, 0))


def news_lines(course: Course, occasion: str) -> list[str]:
    if occasion == CANCELLED:
        return [_("Reason: %(why)s") % {"why": course.cancelled_because}]
    facts = facts_of(course, list(course.sessions.all()))
    if occasion == CHANGED:
        return changes_for_teacher(course.teacher_told or facts, facts)
    return [*map(session_words, coming(facts).values()), *place_lines(facts)]


def drop_teacher_news(course: Course) -> None:
    """A cancellation or its undoing outdates whatever is still in the outbox."""
    Message.objects.about(course).filter(kind_name=TEACHER_NEWS.name).drop(Message.DropReason.SUPERSEDED)


def tell_teacher(course: Course, occasion: str) -> Outcome:
    """The course is locked. ``occasion``: cancelled, reinstated, or changed, which sends nothing without a change."""
    if course.teacher_told is not None:
        Course.objects.filter(pk=course.pk).update(teacher_told=None)
    if not course.teacher_contact or course.is_retrospective:
        return Outcome()
    if occasion != CHANGED:
        drop_teacher_news(course)
    with translation.override(settings.LANGUAGE_CODE):
        if not (lines := news_lines(course, occasion)):
            return Outcome()
        if not can_reach(course.teacher_contact):
            return Outcome(unreachable=(course.teacher or course.teacher_contact,))
        message = letter(
            course.teacher_contact,
            "trainings/email/news",
            {"lines": lines},
            subject=SUBJECTS[occasion] % {"course": course},
            key=f"teacher-news/{uuid.uuid4()}",
            at_once=course.starts_on is not None and course.starts_on <= today() + dt.timedelta(days=1),
            kind=TEACHER_NEWS,
            about=course,
        )
    return queue([message])
