"""What an earlier release wrote gets its true word, and its courses can tell changes."""

from importlib import import_module

import pytest
from django.apps import apps

from filing.services import record_change
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.models import CourseTerms, Enrolment
from trainings.notifications.terms import untold_of

pytestmark = pytest.mark.django_db
State = Enrolment.State
migration = import_module("trainings.migrations.0008_waits_and_what_people_know")


def test_who_was_never_offered_a_place_is_told_apart_from_who_did_not_answer():
    course, by = make.course("closed", days=(-3, -2)), build.user()
    never, unanswered = (make.enrolment(course, state=State.LAPSED) for _each in range(2))
    record_change(never, by=by, old="waiting", new="lapsed")
    record_change(unanswered, by=None, old="waiting", new="offered")
    record_change(unanswered, by=None, old="offered", new="lapsed")

    for _time in range(2):
        migration.name_ends_of_waits(apps, None)

    assert list(course.enrolments.order_by("number").values_list("state", flat=True)) == ["no_place", "lapsed"]


def test_people_of_open_courses_know_them_as_they_stand():
    course = make.course(city="اهواز", fee=1000)
    person, waiting = make.enrolment(course), make.enrolment(course, state=State.WAITING)
    make.enrolment(make.course("closed", days=(-3, -2)), state=State.COMPLETED)

    migration.keep_what_people_know(apps, None)

    person.refresh_from_db()
    waiting.refresh_from_db()
    assert (person.told, waiting.told) == (CourseTerms.objects.get(), None)
    assert untold_of(course, list(course.sessions.all())) == []
    course.place = "سالن ۲"
    assert untold_of(course, list(course.sessions.all()))[0].lines == ["مکان: سالن ۲، اهواز"]
