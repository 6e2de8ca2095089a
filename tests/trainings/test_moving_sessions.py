"""Sessions are moved together, and the closing day follows a postponed course."""

import itertools

import pytest

from persian.jalali import format_day
from tests.simulation.browser import Browser
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from tests.trainings.course_forms import day, page
from trainings.models import Course, SessionAttendance

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
WEEKLY = (7, 14, 21)
TAKEN = "The course already has a session at this time."


@pytest.fixture
def desk(client, facilitator):
    client.force_login(facilitator)
    return client


def url_of(course):
    return "/en" + page(course)


def moved(*days):
    return {f"sessions-{index}-day": day(number).isoformat() for index, number in enumerate(days)}


def added(index, number):
    values = {"day": day(number).isoformat(), "starts_at": "09:00", "ends_at": "13:00"}
    return {f"sessions-{index}-{name}": value for name, value in values.items()} | {"sessions-TOTAL_FORMS": index + 1}


def opened(client, course):
    """The page's form, to submit later or with rows that its script would add."""
    browser = Browser(None, lambda: None)
    browser.client = client
    return browser.open(url_of(course)).form("place")


def days_of(course):
    return list(course.sessions.order_by("pk").values_list("day", flat=True))


def closing_day(course):
    return Course.objects.get(pk=course.pk).closes_on


@pytest.mark.engines
def test_sessions_take_each_others_days(desk, case):
    course = build_trainings.course(days=WEEKLY)

    for days in [(14, 21, 28), *itertools.permutations(WEEKLY)]:
        with case(days=days):
            submit_form(desk, url_of(course), moved(*days))

            assert days_of(course) == [day(number) for number in days]


def test_a_session_takes_the_day_of_a_deleted_one(desk):
    course = build_trainings.course(days=WEEKLY)

    submit_form(desk, url_of(course), moved(14) | {"sessions-1-DELETE": "on"})

    assert days_of(course) == [day(14), day(21)]


def test_a_session_is_deleted_and_added_again(desk):
    course = build_trainings.course(days=WEEKLY)

    opened(desk, course).submit({"sessions-1-DELETE": "on"} | added(3, 14))

    assert days_of(course) == [day(7), day(21), day(14)]


def test_two_sessions_at_one_time_are_refused_at_the_changed_row(desk):
    course = build_trainings.course(days=WEEKLY)

    result = submit_form(desk, url_of(course), moved(14))

    rows = result.response.context["inline_admin_formsets"][0].formset
    assert [row.non_field_errors() for row in rows] == [[TAKEN], [], []]
    assert rows.non_form_errors() == []


def test_a_deleted_row_is_no_duplicate_beside_another_error(desk):
    course = build_trainings.course(days=WEEKLY)

    result = submit_form(desk, url_of(course), moved(14) | {"sessions-1-DELETE": "on", "sessions-2-day": "x"})

    assert TAKEN not in result.text
    assert "duplicate" not in result.text


def test_a_session_that_somebody_else_added_keeps_its_time(desk):
    course = build_trainings.course(days=WEEKLY)
    form = opened(desk, course)
    build_trainings.session(course, day(28))

    result = form.submit(moved(14, 21, 28))

    assert TAKEN in result.text


def test_a_session_that_somebody_else_moved_is_a_conflict(desk):
    course = build_trainings.course(days=WEEKLY)
    form = opened(desk, course)
    submit_form(desk, url_of(course), moved(7, 15))

    result = form.submit(moved(14, 21, 28))

    assert "Someone else saved this" in result.text
    assert days_of(course) == [day(7), day(15), day(21)]


@pytest.mark.parametrize("state", [Course.State.DRAFT, Course.State.OPEN])
def test_the_closing_day_follows_a_postponed_course(desk, state):
    course = build_trainings.course(state, days=WEEKLY)

    result = submit_form(desk, url_of(course), moved(28, 35, 42))

    assert closing_day(course) == day(27)
    assert f"Enrolment now closes on {format_day(day(27))}." in result.text


def test_an_earlier_closing_day_stays(desk):
    course = build_trainings.course(days=WEEKLY, closes_on=day(3))

    submit_form(desk, url_of(course), moved(28, 35, 42))

    assert closing_day(course) == day(3)


def test_a_closing_day_typed_in_the_same_save_stays(desk):
    course = build_trainings.course(days=WEEKLY, closes_on=day(3))

    submit_form(desk, url_of(course), moved(28, 35, 42) | {"closes_on": day(6).isoformat()})

    assert closing_day(course) == day(6)


def test_a_later_session_moves_without_a_word_of_the_closing_day(desk):
    course = build_trainings.course(days=WEEKLY)

    result = submit_form(desk, url_of(course), moved(7, 14, 28))

    assert "now closes" not in result.text


def test_a_course_postponed_on_its_first_day_opens_again(desk):
    course = build_trainings.course(Course.State.RUNNING, days=(0, 7))

    submit_form(desk, url_of(course), moved(7, 14))

    assert Course.objects.get().is_open_on(day(6))


def test_a_course_that_somebody_attended_stays_closed(desk):
    course = build_trainings.course(Course.State.RUNNING, days=(0, 7))
    enrolment = build_trainings.enrolment(course)
    SessionAttendance.objects.create(session=course.sessions.first(), enrolment=enrolment, is_present=True)

    submit_form(desk, url_of(course), moved(7, 14))

    assert days_of(course) == [day(7), day(14)]
    assert closing_day(course) == day(-1)


def test_a_draft_loses_and_regains_its_only_session(desk):
    course = build_trainings.course(Course.State.DRAFT, days=(7,))

    submit_form(desk, url_of(course), {"sessions-0-DELETE": "on"})
    opened(desk, course).submit(added(0, 14))

    assert days_of(course) == [day(14)]
