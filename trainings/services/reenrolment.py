"""What a learner keeps when they withdraw and enrol again. The caller has locked the course."""

from trainings.models import Course, Enrolment, SessionAttendance
from trainings.services.fees import carry_payments_over


def carry_over(course: Course, enrolments: list[Enrolment]) -> None:
    """Payments and attendance follow the learner to the new enrolment."""
    carry_payments_over(course, enrolments)
    if course.state != Course.State.RUNNING:
        return
    latest = {row.learner_id: row.pk for row in enrolments}
    earlier = SessionAttendance.objects.filter(enrolment__course=course, enrolment__state__in=Enrolment.OVER)
    marks = {
        (latest[mark.enrolment.learner_id], mark.session_id): mark
        for mark in earlier.select_related("enrolment").order_by("enrolment__number")
        if mark.enrolment.learner_id in latest
    }
    for (enrolment_id, _session), mark in marks.items():
        mark.enrolment_id = enrolment_id
    SessionAttendance.objects.bulk_update(marks.values(), ["enrolment"])
