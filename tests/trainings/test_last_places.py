"""A place that becomes free late still finds somebody: offers get shorter, and in the end all who wait are asked."""

import datetime as dt

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from post.models import Message
from tests.support import build
from tests.trainings import build_trainings as make
from tests.trainings.enrolling import states
from trainings.domain.links import learner_token
from trainings.models import Enrolment
from trainings.services.places import EnrolmentRefused, accept_offer, enrol, settle_courses, withdraw

pytestmark = pytest.mark.django_db
TEHRAN = timezone.get_default_timezone()
MORNING = dt.datetime(2026, 9, 5, 10, tzinfo=TEHRAN)


@pytest.fixture
def clock():
    with time_machine.travel(MORNING, tick=False) as traveller:
        yield traveller


def full(waiting, days, **fields):
    """A course with one place, taken, and a wait list: (course, enrolments in order)."""
    build.cluster()
    course = make.course(seats=1, days=days, **fields)
    return course, [enrol(course=course, learner=make.learner(), door="public") for _person in range(waiting + 1)]


def asked(course):
    """Who was told that a place is free for whoever is first, by their numbers."""
    keys = Message.objects.filter(key__contains="/open/").order_by("pk").values_list("key", flat=True)
    numbers = dict(course.enrolments.values_list("pk", "number"))
    return [numbers[int(key.split("/")[1])] for key in keys]


def page_of(enrolment):
    return reverse("trainings:mine_open", args=[learner_token(enrolment.learner)])


def test_when_nobody_answers_offers_get_shorter_until_the_last_are_all_asked_two_days_before(clock):
    course, people = full(12, days=(16, 17))
    withdraw(enrolment=people[0])
    lasted, first_day = [], dt.datetime.combine(course.starts_on, dt.time(), TEHRAN)

    while not asked(course):
        offer = course.enrolments.get(state="offered")
        lasted.append(offer.offered_until - timezone.now())
        clock.move_to(offer.offered_until)
        settle_courses()

    assert lasted[0] == max(lasted) == dt.timedelta(hours=48)
    assert dt.timedelta(hours=12) <= lasted[-1] < dt.timedelta(hours=24)
    assert dt.timedelta(hours=24) < first_day - timezone.now() <= dt.timedelta(hours=48)
    assert asked(course) == [row.number for row in people[len(lasted) + 1 :]]
    assert len(asked(course)) >= 2


def test_the_first_to_come_has_it_and_the_others_stay_on_the_list(clock):
    course, people = full(3, days=(1, 2))
    withdraw(enrolment=people[0])
    assert (asked(course), states(course)) == ([2, 3, 4], (["withdrawn", "waiting", "waiting", "waiting"], 0))
    settle_courses()
    assert asked(course) == [2, 3, 4]
    quick, slow = Client(), Client()
    assert 'value="accept"' in slow.get(page_of(people[1])).text

    quick.post(page_of(people[3]), {"do": "accept", "enrolment": people[3].pk})
    late = slow.post(page_of(people[1]), {"do": "accept", "enrolment": people[1].pk})

    assert (late.status_code, states(course)) == (422, (["withdrawn", "waiting", "waiting", "confirmed"], 1))
    assert "فرد دیگری زودتر تأیید کرد" in late.text
    assert 'value="accept"' not in late.text


def test_the_next_place_is_told_again_and_to_who_came_since(clock):
    course, people = full(2, days=(2, 3), opens_on=MORNING.date(), closes_on=MORNING.date())
    withdraw(enrolment=people[0])
    late = enrol(course=course, learner=make.learner(), door="public")
    assert (late.state, asked(course)) == ("waiting", [2, 3, 4])
    accept_offer(enrolment=late)
    clock.shift(dt.timedelta(hours=1))

    withdraw(enrolment=late)

    assert asked(course) == [2, 3, 4, 2, 3]
    accept_offer(enrolment=people[1])
    with pytest.raises(EnrolmentRefused) as caught:
        accept_offer(enrolment=people[2])
    assert (caught.value.code, states(course)[1]) == ("taken", 1)


def test_whoever_is_asked_in_the_evening_has_the_next_morning(clock):
    course, people = full(1, days=(3, 4))
    clock.move_to(MORNING.replace(hour=21))

    withdraw(enrolment=people[0])

    offer = course.enrolments.get(state=Enrolment.State.OFFERED)
    assert timezone.localtime(offer.offered_until) == (MORNING + dt.timedelta(days=1)).replace(hour=12)


def test_a_course_that_is_put_off_offers_along_the_list_again(clock):
    course, people = full(2, days=(1, 2))
    withdraw(enrolment=people[0])
    course.sessions.all().delete()
    type(course).objects.filter(pk=course.pk).update(
        starts_on=MORNING.date() + dt.timedelta(days=20), ends_on=MORNING.date() + dt.timedelta(days=21)
    )

    settle_courses()

    assert states(course) == (["withdrawn", "offered", "waiting"], 1)
