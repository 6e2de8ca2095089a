"""Somebody is named and enrolled in one step, under the course's lock: for doors that name the person themselves."""

from django.db import transaction
from django.utils.translation import gettext as _

from persian.names import is_same_name
from trainings.models import Enrolment
from trainings.services.learners import learner_of
from trainings.services.places import EnrolmentRefused, enrol, lock_course


@transaction.atomic
def enrol_person(*, course, full_name, contact="", user=None, door, firm=None, by=None):
    """The enrolment of a person known by address, or by name in their firm. Raises ValidationError: nothing is kept.

    ``contact`` is confirmed by its owner, or staff vouch for it: a firm has it confirmed first (``invite_colleague``).

    The course is locked first: of two doors that name one new person, neither waits for the other's row.
    """
    course = lock_course(course)
    added_by = None if door == Enrolment.Door.PUBLIC else firm
    learner = learner_of(full_name=full_name, contact=contact, user=user, firm=added_by)
    return enrol(course=course, learner=learner, door=door, firm=firm, by=by)


def require_name(learner, full_name):
    """Refuse an address that belongs to somebody of another name. For callers whose users may know that name."""
    if not is_same_name(learner.full_name, full_name):
        text = _("These contact details belong to someone with a different name. Correct them or leave them blank.")
        raise EnrolmentRefused(text, code="name")
