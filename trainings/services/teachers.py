"""The personal link with which a teacher takes attendance."""

import uuid

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from accounts.models import User
from council.domain.addresses import absolute
from filing.services import record_change
from post.services import send_letter
from trainings.domain.links import teacher_token
from trainings.models import Course
from trainings.notifications.message_kinds import HELD, TEACHER_LINK
from trainings.services.places import lock_course


def teacher_url(course: Course) -> str:
    """Empty while the course has no link."""
    has_link = course.teacher_contact and course.state in HELD and not course.has_only_span
    return absolute("trainings:teacher", teacher_token(course)) if has_link else ""


@transaction.atomic
def set_teacher_contact(*, course: Course, contact: str, by: User | None) -> None:
    """Changing or clearing the contact revokes the link for good."""
    course = lock_course(course)
    if contact == course.teacher_contact:
        return
    Course.objects.filter(pk=course.pk).update(
        teacher_contact=contact, teacher_link_version=F("teacher_link_version") + 1, row_version=F("row_version") + 1
    )
    if course.teacher_contact:
        record_change(course, by=by, old="", new="teacher link revoked")


@transaction.atomic
def send_teacher_link(*, course: Course) -> None:
    course = lock_course(course)
    if not (url := teacher_url(course)):
        raise ValidationError(_("A link needs an announced course and the teacher’s email or mobile number."))
    send_letter(
        course.teacher_contact,
        "trainings/email/teacher",
        {"url": url},
        subject=_("Take attendance: %(course)s") % {"course": course},
        key=f"teacher-link/{uuid.uuid4()}",
        at_once=True,
        kind=TEACHER_LINK,
        about=course,
        facts={"version": course.teacher_link_version},
    )
