"""Notify participants, once, of changes to a course's dates, place or fee."""

import datetime as dt
from dataclasses import dataclass

from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q
from django.utils import timezone

from accounts.models import User
from core import modules
from filing.services import move_row, record_change
from members.models import Firm
from persian.jalali import today
from post.outcome import Outcome
from post.tasks.failed_jobs import do_each
from trainings.models import Course, CourseTerms, Enrolment, EnrolmentRequest
from trainings.notifications.details import changes_between
from trainings.notifications.invitations import tell_invited_of_change
from trainings.notifications.places import CHANGED, tell_many
from trainings.notifications.teachers import changes_for_teacher, tell_teacher
from trainings.notifications.terms import open_invitations, own_fees, terms_of, untold_of
from trainings.services.offers import first_day
from trainings.services.places import lock_course

GRACE = dt.timedelta(minutes=10)  # for staff to finish their changes, or to undo a mistake, before people are told
HELD = (Course.State.OPEN, Course.State.RUNNING)


@dataclass(frozen=True)
class Before:
    """A course as it was before an edit."""

    terms: CourseTerms
    version: int


def begin_change(course: Course) -> Before | None:
    """Lock a course that is about to be edited, and record its details as what its people know. None for a draft."""
    stored = lock_course(course)
    if stored.state not in HELD:
        return None
    terms = terms_of(stored, list(stored.sessions.all()))
    stored.enrolments.live().filter(told=None).update(told=terms, told_fee=F("agreed_fee"))
    open_invitations(stored).filter(told=None).update(told=terms)
    return Before(terms, stored.row_version)


def finish_change(course: Course, before: Before | None) -> None:
    """After an edit, in its transaction: schedule notice of new dates, place or fee, with a newer calendar entry."""
    if before is None:
        return
    stored = lock_course(course)
    terms = terms_of(stored, list(stored.sessions.all()))
    if stored.teacher_contact and stored.teacher_told is None and changes_for_teacher(before.terms.facts, terms.facts):
        Course.objects.filter(pk=course.pk).update(teacher_told=before.terms.facts)
    if changes_between(before.terms.facts, terms.facts):
        version = max(stored.row_version, before.version + 1)
        Course.objects.filter(pk=course.pk).update(revised_at=terms.made_at, row_version=version)
        follow_first_day(lock_course(course))


def follow_first_day(course: Course) -> None:
    """A course that was postponed before anybody attended has not begun, and no offer outlasts the first day."""
    if course.is_retrospective and course.ends_on and course.ends_on >= today():
        Course.objects.filter(pk=course.pk).update(is_retrospective=False, records_fees=modules.is_on("dues"))
    if course.starts_on is None or course.starts_on <= today():
        return
    if course.state == Course.State.RUNNING and not course.sessions.filter(attendances__isnull=False).exists():
        move_row(course, Course.State.OPEN, by=None, why="postponed")
    course.enrolments.filter(offered_until__gt=first_day(course)).update(offered_until=first_day(course))


def postpone_closing_day(course: Course, former_start: dt.date | None) -> dt.date | None:
    """Keep enrolment open until the eve of a postponed start, if it closed on the eve of the former one.

    Returns the new closing day, if there is one.
    """
    stored = lock_course(course)
    one_day = dt.timedelta(days=1)
    if stored.state not in (Course.State.DRAFT, Course.State.OPEN) or not (former_start and stored.starts_on):
        return None
    if stored.starts_on <= former_start or stored.closes_on != former_start - one_day:
        return None
    stored.closes_on = stored.starts_on - one_day
    stored.save(update_fields=["closes_on"])
    return stored.closes_on


@transaction.atomic
def announce_changes(*, course: Course, by: User | None) -> Outcome:
    """Send the changes and a calendar entry to everybody with outdated details. Idempotent."""
    course = lock_course(course)
    if course.state not in HELD:
        return Outcome()
    sessions = list(course.sessions.all())
    outcome = tell_teacher(course, CHANGED)
    terms = terms_of(course, sessions)
    for untold in untold_of(course, sessions):
        told = course.enrolments.live().filter(told=untold.terms).select_related("learner", "enrolled_by", "firm")
        rows = [row for row in told if own_fees(untold.terms, course, row.told_fee, row.agreed_fee) == untold.fees]
        for row in rows:
            row.course = course
        outcome += tell_many(rows, CHANGED, old=untold.terms, at=terms.pk)
    for request in open_invitations(course).exclude(told=terms).exclude(told=None).select_related("firm", "told"):
        outcome += tell_invited_of_change(request, terms)
    course.enrolments.live().exclude(told=None).update(told=terms, told_fee=F("agreed_fee"))
    open_invitations(course).exclude(told=None).update(told=terms)
    if outcome.queued:
        record_change(course, by=by, old=course.state, new=course.state, why="told of changes")
    return outcome


def tell_due_changes() -> None:
    """Scheduled job: announce the changes that staff have not announced themselves."""
    behind = {"course": OuterRef("pk"), "told__made_at__lt": F("course__revised_at")}
    enrolled = Enrolment.objects.live().filter(**behind)
    invited = EnrolmentRequest.objects.filter(**behind, enrolment=None, firm__state=Firm.State.ACTIVE)
    due = Course.objects.filter(state__in=HELD, revised_at__lte=timezone.now() - GRACE)
    due = due.filter(Exists(enrolled) | Exists(invited) | Q(teacher_told__isnull=False)).order_by("pk")
    do_each("changes of courses", due, lambda course: announce_changes(course=course, by=None))
