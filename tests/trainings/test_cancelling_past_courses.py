"""Cancelling a course whose last day has passed, or undoing that, sends nothing."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from post.models import Message
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from trainings.models import Course

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
NO_MESSAGE = "The course’s last day has passed, so no message will be sent."


def course_ending_in(days):
    course = build_trainings.course(Course.State.RUNNING, days=(-3, days), teacher_contact="teacher@example.org")
    build_trainings.enrolment(course)
    return course


def act_url(course, act):
    return reverse("admin:trainings_course_act", args=[course.pk, act])


def take_step(client, course, act):
    return submit_form(client, act_url(course, act), {"why": "Nobody came"}).accepted()


@pytest.mark.parametrize(("days", "count"), [(-1, 0), (0, 2)])
def test_cancelling_is_silent_after_last_day(desk, days, count):
    course = course_ending_in(days)
    take_step(desk, course, "cancel")
    assert Course.objects.get().is_cancelled
    assert Message.objects.count() == count


def test_undoing_is_silent_after_last_day(desk):
    course = course_ending_in(-1)
    take_step(desk, course, "cancel")
    take_step(desk, course, "reinstate")
    assert Course.objects.get().state == Course.State.RUNNING
    assert not Message.objects.exists()


def test_late_undo_drops_unsent_cancellations(client, facilitator, time_machine):
    course = course_ending_in(0)
    client.force_login(facilitator)
    take_step(client, course, "cancel")
    time_machine.move_to(timezone.now() + dt.timedelta(days=1))
    client.force_login(facilitator)
    take_step(client, course, "reinstate")
    assert list(Message.objects.values_list("state", flat=True)) == [Message.State.DROPPED] * 2


def test_pages_promise_no_message(desk):
    course = course_ending_in(-1)
    question = desk.get(act_url(course, "cancel")).text
    assert NO_MESSAGE in question
    assert "sent to everyone enrolled" not in question
    assert "No message was sent" not in take_step(desk, course, "cancel").text
    assert NO_MESSAGE in desk.get(act_url(course, "reinstate")).text
