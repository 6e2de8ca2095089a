"""Edge cases of giving and withdrawing places."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from persian.jalali import today
from tests.members import build_firms
from tests.trainings.build_trainings import course, enrolment, learner
from tests.trainings.certifying import certificate
from trainings.models import Course, Enrolment
from trainings.models.course import MOST_SEATS
from trainings.services import places
from trainings.services.undo import reopen_course

pytestmark = pytest.mark.usefixtures("db", "english")
Door = Enrolment.Door


@pytest.mark.parametrize(("last_day", "state"), [(0, "waiting"), (-1, "confirmed")])
def test_capacity_holds_through_the_last_day(last_day, state):
    full = course(Course.State.RUNNING, seats=1, days=(-2, last_day))
    enrolment(full)

    assert places.enrol(course=full, learner=learner(), door=Door.STAFF).state == state


def test_running_course_is_closed_to_visitors():
    running = course(Course.State.RUNNING, days=(0,), closes_on=today())

    with pytest.raises(ValidationError, match="Enrolment closed"):
        places.enrol(course=running, learner=learner(), door=Door.PUBLIC)


def test_former_member_holds_up_nobody():
    waiting = enrolment(course(), state="waiting", firm=build_firms.firm(state="left"))

    assert places.enrol(course=waiting.course, learner=learner(), door=Door.STAFF).state == "confirmed"
    with pytest.raises(ValidationError, match="not an active member"):
        places.accept_offer(enrolment=waiting)


def test_certified_learner_cannot_withdraw(staff):
    certified = certificate().enrolment
    reopen_course(course=certified.course, why="Ended too early", by=staff)

    with pytest.raises(ValidationError, match="valid certificate"):
        places.withdraw(enrolment=certified)


def test_places_have_a_maximum():
    assert not places.add_place(course(seats=MOST_SEATS), None)


def test_other_courses_are_untouched():
    own, other = course(seats=1, days=(2,)), course(asked_all_at=timezone.now() - dt.timedelta(hours=1))
    enrolment(other)
    row = Course.objects.filter(pk=other.pk).values()
    before = row.get()

    first, second, third = (places.enrol(course=own, learner=learner(), door=Door.STAFF) for _ in range(3))
    places.withdraw(enrolment=first)
    places.accept_offer(enrolment=second)
    places.promote(enrolment=third, by=None, adds_place=True)
    places.change_seats(course=own, seats=5, by=None)

    assert row.get() == before


def test_job_takes_only_courses_with_work(monkeypatch):
    """It handles a limited number at a time, so idle courses would crowd out the others."""
    due, full, taken = course(days=(2,)), course(seats=1), []
    enrolment(full)
    for one in (due, full, course(days=(0,)), course(Course.State.RUNNING)):
        enrolment(one, state="waiting")
    enrolment(course(days=(2,), asked_all_at=timezone.now()), state="waiting")
    enrolment(course(), state="offered")
    enrolment(course(), state="waiting", firm=build_firms.firm(state="left"))
    monkeypatch.setattr(places, "settle_course", lambda one, now: taken.append(one))

    places.settle_courses()

    assert taken == [due]


def test_quota_counts_the_firms_current_places():
    limited, firm = course(firm_quota=1), build_firms.firm()
    enrolment(limited, firm=firm, state="withdrawn")
    enrolment(limited, firm=build_firms.firm())

    assert places.enrol(course=limited, learner=learner(), door=Door.STAFF, firm=firm).state == "confirmed"


@pytest.mark.parametrize(("state", "first_day", "seats"), [("running", 7, 2), ("open", 0, 2), ("open", 2, 1)])
def test_started_or_full_course_offers_nothing(state, first_day, seats):
    one = course(state, seats=seats, days=(first_day,))
    enrolment(one)
    enrolment(one, state="waiting")

    places.settle_course(one, timezone.now())

    assert one.taken == 1
    assert one.asked_all_at is None


def test_last_call_is_made_once():
    one, now = enrolment(course(days=(2,)), state="waiting").course, timezone.now()

    places.settle_course(one, now)
    places.settle_course(one, now + dt.timedelta(minutes=1))

    assert one.asked_all_at == now
