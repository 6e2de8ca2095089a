"""Deleting a course that was entered by mistake, and what a firm's deletion does to courses and jobs."""

import uuid
from collections import Counter
from functools import partial
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext_lazy

from accounts.models import User
from accounts.registries.mistakes import Delete, Refuse, Unlink, count_only, delete_mistake, register
from filing.services import record_change, record_changes
from persian.jalali import today
from post.outcome import can_reach, queue
from post.services import letter
from trainings.domain.recipients import told_of_place
from trainings.models import Course, Enrolment, Vacancy
from trainings.notifications.message_kinds import DELETION, HELD
from trainings.notifications.places import CANCELLED, SUBJECTS
from trainings.notifications.terms import open_invitations
from trainings.services.places import lock_course, settle_course


def register_rules() -> None:
    """Payments, certificates and feedback protect their enrolment, and so refuse the deletion."""
    register("trainings.Course.plan", Unlink())
    register("trainings.Enrolment.course", Delete())
    register("trainings.Enrolment.firm", Delete(before=tell_withdrawn, after=free_places))
    register("trainings.SessionAttendance.enrolment", Delete())
    register("trainings.SessionAttendance.session", Delete())
    register("trainings.CourseTerms.course", Delete(is_listed=False))
    register("trainings.Learner.added_by_firm", Delete())
    register("trainings.Vacancy.firm", Delete(before=retire_numbers))
    register("trainings.Application.vacancy", Delete(unless=Q(sent_at__isnull=False), is_listed=False))
    register("trainings.PublishedHires.vacancy", Refuse())
    for model in ("CourseFeedback", "EnrolmentRequest", "SessionAttendance", "PublishedHires"):
        count_only(f"trainings.{model}")


def tell_of_deletion(course: Course, languages: dict[str, str], occasion: str) -> None:
    """``languages``: by address. Only people who still expect to attend are told."""
    if course.state not in HELD or course.ends_on is None or course.ends_on < today():
        return
    context = {"lines": [gettext_lazy("It was entered by mistake.")], "course": course}
    write = partial(letter, template="trainings/email/news", context=context, subject=SUBJECTS[occasion], kind=DELETION)
    reached = filter(can_reach, languages)
    queue(write(to, language=languages[to], key=f"course-deletion/{uuid.uuid4()}") for to in reached)


@transaction.atomic
def delete_course(*, course: Course, why: str, by: User) -> None:
    """Its learners, invited colleagues and teacher are told that it is cancelled. Raises ValidationError."""
    course = Course.objects.select_for_update(of=("self",)).filter(pk=course.pk).first() or course
    enrolments: Any = course.enrolments
    live = enrolments.live().select_related("learner", "enrolled_by", "firm")
    languages = {course.teacher_contact: settings.LANGUAGE_CODE}
    languages |= dict(open_invitations(course).values_list("contact", "language"))
    languages |= {person.address: person.language for row in live for person in told_of_place(row)}
    delete_mistake(course, by=by, why=why)
    tell_of_deletion(course, languages, CANCELLED)


def free_places(deleted: list[Enrolment], by: User) -> None:
    """The places of a deleted firm's people go to the waiting list."""
    with_place = (*Enrolment.HOLDING, *Enrolment.ENDED_WITH_RESULT)
    for pk, count in sorted(Counter(row.course_id for row in deleted if row.state in with_place).items()):
        Course.objects.filter(pk=pk).update(taken=F("taken") - count)
        course = lock_course(Course(pk=pk))
        if course.state == Course.State.CLOSED:  # cached yearly figures follow the audit log
            record_change(course, by=by, old="", new="result corrected")
        settle_course(course, timezone.now())


def tell_withdrawn(enrolments: list[Enrolment], _by: User) -> None:
    for row in enrolments:
        if row.state in Enrolment.LIVE:
            tell_of_deletion(row.course, {row.learner.address: row.learner.language}, Enrolment.State.WITHDRAWN)


def retire_numbers(vacancies: list[Vacancy], by: User) -> None:
    """``insert_numbered()`` skips the numbers that the audit log has as deleted."""
    record_changes(vacancies, by=by, old="", new="deleted")
