"""Who may be enrolled in a course, and when."""

from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from members.domain.past_standing import was_active_on
from members.models import Firm
from persian.digits import localised
from persian.jalali import format_day, today
from trainings.models import Course, Enrolment, Learner

DOORS_OF_THE_HOUSE = (Enrolment.Door.STAFF, Enrolment.Door.IMPORT)


class EnrolmentRefused(ValidationError):  # noqa: N818  (what happened, not a fault)
    """Why not; ``code``: twice, state, early, late, past, members, firm, quota, lapsed, taken, full, seats."""


def has_ended(course: Course) -> bool:
    is_past = course.ends_on is not None and course.ends_on < today()
    return is_past or course.state == Course.State.CLOSED  # it can be ended on its last day


def needs_messages(course: Course) -> bool:
    """Once a course is over, a place in it is news only if it costs money."""
    return bool(course.fee) or not has_ended(course)


def has_begun(course: Course) -> bool:
    return course.state == Course.State.RUNNING or has_ended(course)


def may_send(course: Any, firm: Firm) -> bool:
    return firm.state == Firm.State.ACTIVE or (has_begun(course) and was_active_on(firm, course.starts_on))


def require_registration(course: Any, door: str) -> None:
    """Visitors and firms enrol within the window; staff also before and after it, until results are recorded."""
    day = today()
    if course.state in (Course.State.DRAFT, Course.State.CANCELLED, Course.State.CLOSED):
        text = _("No one can be enrolled because the course status is “%(state)s”.")
        raise EnrolmentRefused(text % {"state": course.get_state_display()}, code="past")
    if door in DOORS_OF_THE_HOUSE:
        return
    if course.ends_on < day:
        raise EnrolmentRefused(_("This course ended on %(day)s.") % {"day": format_day(course.ends_on)}, code="past")
    if day < course.opens_on:
        text = _("Enrolment opens on %(day)s. Please come back then.") % {"day": format_day(course.opens_on)}
        raise EnrolmentRefused(text, code="early")
    if day > course.closes_on or course.state != Course.State.OPEN:
        text = _("Enrolment closed on %(day)s. Ask the organisers if any places are left.")
        raise EnrolmentRefused(text % {"day": format_day(course.closes_on)}, code="late")


def require_new(course: Course, learner: Learner) -> None:
    there = course.enrolments.filter(learner=learner).exclude(state__in=Enrolment.OVER).first()
    if there:
        text = _("%(person)s is already on this course, with the status “%(state)s”.")
        raise EnrolmentRefused(text % {"person": learner.full_name, "state": there.get_state_display()}, code="twice")


def refused_firm(firm: Firm) -> EnrolmentRefused:
    text = _("%(firm)s is not an active member and cannot send anyone on a course.") % {"firm": firm}
    return EnrolmentRefused(text, code="firm")


def require_firm(course: Any, firm: Firm | None, *, besides: int = 0) -> None:
    """Members only, and no firm beyond its quota: whoever is in the course or waits for it counts.

    ``besides``: people of the firm who are on their way into the course.

    Once a course has begun only staff enrol, and they record who came: the firm may be unknown, or have left since.
    """
    if firm is None:
        if course.eligibility == Course.Eligibility.MEMBERS and not has_begun(course):
            text = _("This course is for staff of member firms. Your firm can enrol you from its account.")
            raise EnrolmentRefused(text, code="members")
        return
    if not may_send(course, firm):
        raise refused_firm(firm)
    if course.firm_quota is None or has_ended(course):
        return
    if course.enrolments.live().filter(firm=firm).count() + besides >= course.firm_quota:
        raise refused_quota(course, firm)


def refused_quota(course: Course, firm: Firm) -> EnrolmentRefused:
    text = _("%(firm)s has used all %(quota)s of its places on this course. Withdraw someone first.")
    return EnrolmentRefused(text % {"firm": firm, "quota": localised(course.firm_quota)}, code="quota")
