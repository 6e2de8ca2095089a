"""Recording that learners are not from a member firm, so that counts of firms are exact."""

from collections.abc import Collection
from typing import Any

from django.db import transaction

from accounts.models import User
from filing.services import record_change, record_changes
from trainings.models import Course, Enrolment
from trainings.services.places import lock_course

BATCH_SIZE = 500


def without_firm(course: Course) -> Any:
    """The people on the course who have no recorded firm."""
    people = course.enrolments.exclude(state__in=[*Enrolment.OVER, Enrolment.State.NO_SHOW])
    return people.filter(firm=None)


@transaction.atomic
def mark_remaining(*, course: Course, last_number: int, are_non_members: bool, by: User) -> int:
    """Mark everybody without a firm, or clear the marks. Returns how many changed.

    ``last_number``: the last queue number when the page was shown. Whoever enrolled later is left as they are.
    """
    course = lock_course(course)
    entries = list(without_firm(course).filter(is_non_member=not are_non_members, number__lte=last_number))
    set_non_members(course, entries, are_non_members=are_non_members, by=by)
    return len(entries)


def set_non_members(course: Course, entries: Collection[Enrolment], *, are_non_members: bool, by: User) -> None:
    """The caller has locked the course."""
    if not entries:
        return
    for entry in entries:
        entry.course = course
        entry.is_non_member = are_non_members
    Enrolment.objects.bulk_update(entries, ["is_non_member"], batch_size=BATCH_SIZE)
    record_changes(entries, by=by, old="", new="not from a member firm" if are_non_members else "firm unknown")
    record_change(course, by=by, old="", new="list changed")  # cached yearly figures follow the course's audit entries
