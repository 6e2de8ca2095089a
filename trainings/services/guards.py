"""Checks that several steps of a course share."""

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from trainings.models import Certificate, Course, Enrolment


def require_sessions(course: Course) -> None:
    """Before anything that needs sessions. New ones would replace the course's days, and so perhaps its year."""
    if course.has_only_span:
        raise ValidationError(_("This course was recorded with only a first and last day."), code="span")


def certified_ids(course: Course) -> set[int]:
    """The enrolments of a reopened course that already have a valid certificate."""
    if not course.was_reopened or course.state != Course.State.RUNNING:
        return set()
    return set(Certificate.objects.valid().filter(enrolment__course=course).values_list("enrolment", flat=True))


def require_no_certificate(course: Course, enrolment: Enrolment | None = None) -> None:
    """Before one place, or the whole course, is given up."""
    certified = certified_ids(course)
    if certified and (enrolment is None or enrolment.pk in certified):
        raise ValidationError(
            _("A valid certificate has been issued. The office must revoke it first."), code="certificate"
        )
