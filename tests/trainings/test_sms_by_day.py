"""When the telephone of somebody who takes a course rings."""

import datetime as dt

import pytest
import time_machine
from django.urls import reverse

from accounts.services.contact_codes import new_code
from post.models import Message
from tests.post.rounds import work_once
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.models import EnrolmentRequest
from trainings.services.courses import cancel_and_tell

pytestmark = pytest.mark.django_db
TEHRAN = dt.timezone(dt.timedelta(hours=3, minutes=30))
MIDNIGHT = dt.datetime(2026, 9, 21, 0, 1, tzinfo=TEHRAN)
MOBILE = "+989121234567"


def test_the_reminder_that_the_clock_writes_after_midnight_leaves_at_eight():
    with time_machine.travel(MIDNIGHT, tick=False) as clock:
        build.cluster()
        make.enrolment(make.course(days=(1, 2)), make.learner(mobile=MOBILE))
        sent = []
        for hour in (0, 7, 8):
            clock.move_to(MIDNIGHT.replace(hour=hour))
            work_once()  # the clock comes last: what it writes is met by the next round
            work_once()
            sent.append(Message.objects.filter(key__startswith="reminder/", state="sent").count())

    assert sent == [0, 0, 1]


def test_who_enrols_at_night_is_answered_at_once(client):
    with time_machine.travel(MIDNIGHT, tick=False):
        course = make.course()
        asked = EnrolmentRequest.objects.create(course=course, full_name="زهرا کریمی", contact=MOBILE)
        code = new_code(asked)
        client.post(reverse("trainings:enrol_code", args=[course.slug, asked.pk]), {"code": code})
        work_once()

    assert Message.objects.get(key__startswith="enrolment/").state == "sent"


@pytest.mark.parametrize(("first_day", "state"), [(1, "sent"), (7, "waiting")])
def test_a_course_that_is_called_off_at_night_is_told_at_once_only_when_it_is_near(first_day, state):
    with time_machine.travel(MIDNIGHT, tick=False):
        course = make.course(days=(first_day,))
        make.enrolment(course, make.learner(mobile=MOBILE))
        cancel_and_tell(course=course, by=build.user(), why="کلاس تعطیل است")
        work_once()

    assert Message.objects.get(key__contains="cancelled").state == state
