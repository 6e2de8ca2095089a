"""A course whose session is today. It is 9:00."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from tests.support.forms import submit_form
from tests.support.surfaces import text_at
from tests.trainings import build_trainings
from trainings.models import Course
from trainings.services.attendance import record_attendance
from trainings.services.courses import close_course, refresh_days

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")


def step(course, act):
    return reverse("admin:trainings_course_act", args=[course.pk, act])


def edit(course):
    return reverse("admin:trainings_course_change", args=[course.pk])


def marked_course(by, days):
    """Its last session begins at 11:00, and the list is ticked already."""
    course = build_trainings.course(state=Course.State.RUNNING, days=days, hours=30)
    course.sessions.filter(day=course.ends_on).update(starts_at=dt.time(11))
    refresh_days(course)
    enrolment = build_trainings.enrolment(course)
    for session in course.sessions.all():
        record_attendance(session=session, marks={enrolment.pk: True}, by=by)
    return course


@pytest.mark.parametrize(("days", "advice"), [((0,), "cancel the course."), ((-1, 0), "remove it.")])
def test_course_does_not_end_before_its_last_session(desk, facilitator, days, advice):
    course = marked_course(facilitator, days)

    page = desk.get(step(course, "end")).text

    assert "session begins at 11:00." in page
    assert advice in page
    assert edit(course) in page
    assert "End with these results" not in page
    with pytest.raises(ValidationError, match="begins at 11:00"):
        close_course(course=course, by=facilitator)


@pytest.mark.parametrize("change", [{"sessions-1-starts_at": "8:00"}, {"sessions-1-DELETE": "on"}])
def test_corrected_course_ends_with_its_typed_hours(desk, facilitator, change):
    course = marked_course(facilitator, (-1, 0))
    if "sessions-1-DELETE" in change:
        record_attendance(session=course.sessions.last(), marks={course.enrolments.get().pk: None}, by=facilitator)

    submit_form(desk, edit(course), change).accepted()
    course.refresh_from_db()
    assert course.hours == 30

    submit_form(desk, step(course, "end"), button="End with these results").accepted()
    course.refresh_from_db()
    assert course.state == Course.State.CLOSED


@pytest.mark.parametrize(("day", "said"), [(0, "Enrolment has closed"), (1, "Enrolment is open from")])
def test_announcement_says_whether_enrolment_is_open(desk, day, said):
    course = build_trainings.course(state=Course.State.DRAFT, days=(day,))

    text = text_at(desk, step(course, "announce"))

    assert said in text
    assert text.count("Enrolment ") == 1
