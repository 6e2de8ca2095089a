"""Leaving a course: until when, the fee of a learner who left after it began, and taking back a place."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from core import modules
from core.refusals import require_reason
from filing.services import record_change
from trainings.models import Course, Enrolment
from trainings.notifications.places import FEE_DECIDED, drop_unsent, tell
from trainings.services import places
from trainings.services.enrolment_rules import has_ended
from trainings.services.guards import require_no_certificate

State = Enrolment.State


@transaction.atomic
def give_place_back(*, enrolment: Enrolment, by: User | None) -> None:
    """A withdrawal by the learner or their firm. After the last day, only the office says who took the course."""
    enrolment = places.lock_enrolment(enrolment)
    if enrolment.state in Enrolment.LIVE and has_ended(enrolment.course):
        text = _("The course’s last day has passed. To correct its list, contact the secretariat.")
        raise places.EnrolmentRefused(text, code="ended")
    places.withdraw(enrolment=enrolment, by=by)


def has_fee_choice(enrolment: Enrolment) -> bool:
    course = enrolment.course
    if enrolment.replaced_by_id or course.is_cancelled:
        return False
    has_left = enrolment.state == State.WITHDRAWN and course.state in (Course.State.RUNNING, Course.State.CLOSED)
    is_charged = enrolment.fee > 0 and course.records_fees
    return enrolment.is_fee_undecided or (has_left and is_charged and modules.is_on("dues"))


def check_fee_choice(enrolment: Enrolment) -> None:
    if not has_fee_choice(enrolment):
        raise ValidationError(_("There is no fee to decide for this enrolment."), code="state")


@transaction.atomic
def decide_fee(*, enrolment: Enrolment, stands: bool, why: str, by: User) -> None:
    """Decide whether the fee outlasts a withdrawal, or correct that. Idempotent."""
    enrolment = places.lock_enrolment(enrolment)
    why = require_reason(why)
    check_fee_choice(enrolment)
    if enrolment.is_fee_undecided or enrolment.fee_stands != stands:
        enrolment.fee_stands = stands
        enrolment.is_fee_undecided = False
        enrolment.save(update_fields=["fee_stands", "is_fee_undecided"])
        record_change(enrolment, by=by, old="", new="fee recalculated", why=why)
        tell(enrolment, FEE_DECIDED, at=timezone.now().isoformat())


def check_demotion(enrolment: Enrolment) -> None:
    has_attended = enrolment.attendances.filter(is_present=True).exists()
    if enrolment.state != State.CONFIRMED or not enrolment.course.is_open or has_attended:
        text = _("Only someone who has a place and has not attended can be moved to the waiting list.")
        raise ValidationError(text, code="state")
    require_no_certificate(enrolment.course, enrolment)


@transaction.atomic
def demote(*, enrolment: Enrolment, why: str, by: User, removes_place: bool = False) -> None:
    """Undo ``promote()``: the learner waits at the old position. ``removes_place`` undoes its ``adds_place``."""
    enrolment = places.lock_enrolment(enrolment)
    why = require_reason(why)
    check_demotion(enrolment)
    course = enrolment.course
    if removes_place and course.seats == 1:
        raise ValidationError(_("A course needs at least one place."), code="seats")
    enrolment.times_restored += 1
    enrolment.save(update_fields=["times_restored"])
    places.end(enrolment, State.WAITING, by=by, why=why)
    if removes_place:
        remove_place(course, by)
    drop_unsent([enrolment])
    tell(enrolment)
    places.settle_course(course, timezone.now())


def remove_place(course: Course, by: User) -> None:
    """Take a free place off a locked course, before it can be offered."""
    course.seats = course.seats - 1
    course.row_version = course.row_version + 1
    course.changed_at = timezone.now()
    course.save(update_fields=["seats", "row_version", "changed_at"])
    record_change(course, by=by, old=f"{course.seats + 1} seats", new=f"{course.seats} seats")
