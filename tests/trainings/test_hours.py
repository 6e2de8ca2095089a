"""Pages and certificates never overstate a course's hours."""

import datetime as dt
from importlib import import_module

import pytest
from django.apps import apps

from persian.jalali import format_day
from tests.support import build
from tests.support.forms import submit_form
from tests.support.surfaces import text_at
from tests.trainings import build_trainings
from tests.trainings.certifying import certificate, ended_course
from tests.trainings.course_forms import LIST, day, page
from trainings.models import Course
from trainings.models.hours import format_duration, stated_minutes
from trainings.services.courses import announce_course, refresh_days

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")


def add_course(client, ends_at, **values):
    values |= {"title": "کارگاه فروش", "summary": "شرح", "provider": build.institution().pk, "kind": "ict"}
    values |= {"place": "سالن"}
    values |= {"seats": "10", "weekdays": [day(9).weekday()], "count": "1", "first_on": format_day(day(9), "numeric")}
    submit_form(client, f"/en{LIST}add/", values | {"starts_at": "9:00", "ends_at": ends_at})
    return Course.objects.get()


def words_at(client, url):
    return " ".join(text_at(client, url).split())


@pytest.mark.parametrize(
    ("hours", "minutes", "stated"),
    [
        (4, 200, "3 hours 20 minutes"),
        (2, 61, "1 hour 1 minute"),
        (1, 40, "40 minutes"),
        (3, 210, "3 hours"),
        (4, 240, "4 hours"),
        (6, 210, "6 hours"),
        (4, None, "4 hours"),
    ],
)
def test_stated_hours(hours, minutes, stated):
    assert format_duration(stated_minutes(hours, minutes)) == stated


@pytest.mark.parametrize(("ends_at", "whole"), [("12:30", 3), ("11:30", 2)])
def test_pages_give_half_hours(client, desk, facilitator, ends_at, whole):
    course = announce_course(course=add_course(desk, ends_at), by=facilitator)

    for url in (f"/en/trainings/{course.slug}/", "/en/trainings/"):
        assert f"{whole} hours 30 minutes" in words_at(client, url)
    assert f"PT{whole}H30M" in client.get(f"/en/trainings/{course.slug}/").text
    assert client.get(f"/api/v1/courses/{course.slug}").json()["hours"] == whole


@pytest.mark.parametrize(("typed", "hours"), [("", 2), ("10", 10)])
def test_only_summed_hours_follow_the_sessions(desk, typed, hours):
    course = add_course(desk, "13:00", hours=typed)

    saved = submit_form(desk, f"/en{page(course)}", {"sessions-0-ends_at": "11:00"})

    assert Course.objects.get().stated_minutes == hours * 60
    assert ("and are now 2" in saved.text) == (not typed)


def test_hours_typed_with_the_change_stay(desk):
    course = add_course(desk, "13:00", hours="10")

    submit_form(desk, f"/en{page(course)}", {"sessions-0-ends_at": "11:00", "hours": "4"})

    assert Course.objects.get().hours == 4


@pytest.mark.parametrize(("issued_as", "shown"), [(4, "13.5 hours"), (5, "13 hours 30 minutes")])
def test_certificate_keeps_its_wording(client, monkeypatch, issued_as, shown):
    monkeypatch.setattr("trainings.services.certificates.FORMAT", issued_as)
    course = ended_course(hours=14)
    course.sessions.update(ends_at=dt.time(12, 22))
    course.sessions.filter(day=course.ends_on).update(ends_at=dt.time(12, 24))
    refresh_days(course)

    issued = certificate(course)

    assert shown in words_at(client, f"/en/certificates/{issued.code}/")


def test_stored_course_keeps_its_hours():
    course = build_trainings.course(days=(7,), hours=4)
    course.sessions.update(ends_at=dt.time(12, 30))

    import_module("trainings.migrations.0029_session_minutes_and_non_members").add_up_sessions(apps, None)

    course.refresh_from_db()
    assert course.hours == 4
    assert course.stated_minutes == 210
