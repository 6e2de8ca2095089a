"""A course's attendance register: who attended which session, and what that means for their result."""

from collections.abc import Iterable
from typing import Any

from django.utils import timezone

from persian.jalali import today
from persian.sample_english import sample_name
from trainings.models import Course, CourseSession, Enrolment, SessionAttendance


def by_name(enrolments: Iterable[Any]) -> list[Any]:
    """Each with the ``name`` to show, and sorted by it."""
    rows = list(enrolments)
    for row in rows:
        row.name = sample_name(row.learner.full_name)
    return sorted(rows, key=lambda row: row.name.lower() if row.name.isascii() else row.learner.sort_text)


def current_session(sessions: list[CourseSession]) -> CourseSession:
    now = timezone.now()
    held = [one for one in sessions if one.day <= today()]
    return next((one for one in held if one.ends > now), held[-1] if held else sessions[0])


class Register:
    """Three queries, whatever the size of the course."""

    def __init__(self, course: Course) -> None:
        self.sessions: list[Any] = list(course.sessions.all())
        self.needed = course.sessions_needed(len(self.sessions))
        self.everybody = by_name(course.enrolments.select_related("learner__user", "firm"))
        self.enrolled = [
            row for row in self.everybody if row.state in (Enrolment.State.CONFIRMED, *Enrolment.ENDED_WITH_RESULT)
        ]
        stored = SessionAttendance.objects.filter(session__course=course).order_by()
        marks = {
            (mark.enrolment_id, mark.session_id): mark
            for mark in stored.values_list("enrolment_id", "session_id", "is_present", "by_teacher", named=True)
        }
        for row in self.enrolled:
            row.marks = [(session, marks.get((row.pk, session.pk))) for session in self.sessions]
            known = [mark.is_present for _session, mark in row.marks if mark]
            row.recorded = len(known)
            row.attended = sum(known)
            row.needs = max(self.needed - row.attended, 0)
            row.spare = len(self.sessions) - row.recorded - row.needs  # how many more they can miss
        for session in self.sessions:
            taken = [marks[row.pk, session.pk] for row in self.enrolled if (row.pk, session.pk) in marks]
            session.recorded = len(taken)
            session.present = sum(mark.is_present for mark in taken)
            session.by_teacher = sum(mark.by_teacher for mark in taken)
            session.is_due = session.day <= today()
            session.is_today = session.day == today()

    @property
    def rate(self) -> int | None:
        """Percent of the recorded marks; None while there are none."""
        recorded = sum(row.recorded for row in self.enrolled)
        return round(100 * sum(row.attended for row in self.enrolled) / recorded) if recorded else None

    @property
    def failing(self) -> list[Any]:
        return [row for row in self.enrolled if row.spare < 0]

    @property
    def incomplete(self) -> list[Any]:
        return [one for one in self.sessions if one.is_due and one.recorded < len(self.enrolled)]
