"""What a course gets when staff type only what they must, and what its teacher is told."""

import datetime as dt

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from council.models import Institution
from post.models import Message
from tests.dues.pages import open_page
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import day
from trainings.models import Course
from trainings.notifications.message_kinds import TEACHER_NEWS
from trainings.services import changes, courses, undo
from trainings.services.attendance import record_attendance
from trainings.services.series import add_series
from trainings.services.teachers import set_teacher_contact

pytestmark = pytest.mark.usefixtures("db", "english")
TEACHER = "teacher@example.org"


def edit(user, course, values):
    open_page(user, "admin:trainings_course_change", course.pk).form("title").submit(values).accepted()


def news():
    return Message.objects.filter(kind_name=TEACHER_NEWS.name, to=TEACHER).order_by("created_at")


def test_required_fields_are_enough(facilitator):
    page = open_page(facilitator, "admin:trainings_course_add")
    values = {"title": "Welding", "summary": "Basics", "provider_new": "Trade school", "kind": "skill", "seats": 9}
    values |= {"place": "Hall", "weekdays": 5, "first_on": day(9), "count": 2, "starts_at": "9:00", "ends_at": "11:00"}
    assert page.tree.xpath("//input[@name='place'][@required]")

    page.form("title").submit(values).accepted()
    course = courses.announce_course(course=Course.objects.get(), by=facilitator)

    assert course.provider.name == "Trade school"
    assert course.is_open_on(day(0))


def test_refused_provider_is_not_added(facilitator):
    page = open_page(facilitator, "admin:trainings_course_add").form("title").submit({"provider_new": "Trade school"})
    assert page.tree.xpath("//input[@name='provider_new']/@value") == ["Trade school"]
    assert not Institution.history.filter(name="Trade school").exists()
    assert not Institution.objects.filter(name="Trade school").exists()


@pytest.mark.parametrize(("typed", "closes_in"), [({}, 19), ({"opens_on": 3}, 19), ({"closes_on": 0}, 0)])
def test_copy_closes_before_first_session(staff, typed, closes_in):
    copy = courses.copy_course(course=make.course(), by=staff)
    edit(staff, copy, {name: day(days) for name, days in typed.items()})

    add_series(course=copy, weekdays=range(7), first_on=day(20), count=1, starts_at=dt.time(9), ends_at=dt.time(11))
    edit(staff, copy, {"title": "Again"})

    copy.refresh_from_db()
    assert copy.closes_on == day(closes_in)


def test_teacher_hears_of_cancellation(staff):
    course = make.course(teacher_contact=TEACHER)

    courses.cancel_and_tell(course=course, by=staff, why="Flooded hall")
    assert "Flooded hall" in news().get().body

    undo.reinstate_course(course=course, by=staff)
    assert course.place in news().last().body
    assert TEACHER_NEWS.check(news().last())

    set_teacher_contact(course=course, contact="other@example.org", by=staff)
    assert not TEACHER_NEWS.check(news().last())


@pytest.mark.parametrize(("hours", "count"), [(["10:00", "11:00"], 1), (["10:00", "9:00"], 0), (["9:00"], 0)])
def test_teacher_hears_of_moves_once(staff, hours, count):
    course = make.course(teacher_contact=TEACHER, days=(7,))
    for hour in hours:
        edit(staff, course, {"sessions-0-starts_at": hour, "fee": 500})

    with time_machine.travel(timezone.now() + changes.GRACE):
        changes.tell_due_changes()
        changes.tell_due_changes()

    assert news().count() == count


def test_rest_keeps_a_newer_mark(client, staff):
    course = make.course("running", days=(0,))
    session, marked, unmarked = course.sessions.get(), make.enrolment(course), make.enrolment(course)
    record_attendance(session=session, marks={marked.pk: True}, by=None)
    client.force_login(staff)
    url, data = (
        reverse("trainings:door_session", args=[course.slug, session.pk]),
        {f"m-{row.pk}": "rest-a" for row in (marked, unmarked)},
    )

    answer = client.post(url, data, headers={"Accept": "application/json"}).json()

    assert answer["saved"] == {str(marked.pk): "p", str(unmarked.pk): "a"}
    assert dict(session.attendances.values_list("enrolment", "is_present")) == {marked.pk: True, unmarked.pk: False}
