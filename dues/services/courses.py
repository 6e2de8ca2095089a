"""Whether a course's fees are recorded in the portal."""

from django.db import transaction

from accounts.models import User
from filing.services import record_change
from trainings.models import Course
from trainings.services.places import lock_course


@transaction.atomic
def set_fee_recording(*, course: Course, is_on: bool, by: User) -> None:
    """Also for a course that has ended. Idempotent."""
    course = lock_course(course)
    if course.records_fees != is_on:
        course.records_fees = is_on
        course.row_version = course.row_version + 1
        course.save(update_fields=["records_fees", "row_version"])
        record_change(course, by=by, old="", new="fee recalculated")
