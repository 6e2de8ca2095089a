"""A plan counts only the courses that end in its year, so a course takes no other year's plan."""

import datetime as dt

import pytest

from persian.jalali import format_day, today
from tests.dues.pages import open_page
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import LIST, page
from trainings.models import Course
from trainings.services.courses import copy_course

pytestmark = pytest.mark.usefixtures("db", "english")
WARNING = "The related action plan belongs to 1403, but the course ends in another year."
ONE_DAY = dt.timedelta(days=1)


@pytest.fixture
def plan(db):
    made = build.plan()
    build.approve(made)
    return made


def is_warned(user, course, **facts):
    Course.objects.filter(pk=course.pk).update(**facts)
    return WARNING in open_page(user, "admin:trainings_course_desk", course.pk).text


def test_form_names_the_year_of_each_plan(facilitator, plan):
    page = open_page(facilitator, "admin:trainings_course_add")

    assert page.tree.xpath("//select[@name='plan']/option[@value!='']/text()") == [f"\u2068{plan}\u2069 (1403)"]


def test_course_warns_while_it_ends_outside_the_year_of_its_plan(facilitator, plan):
    year = plan.year
    before = year.start - 10 * ONE_DAY
    course = make.course("draft", days=(), plan=plan, opens_on=before, closes_on=before)
    last_days = [year.start - ONE_DAY, year.start, year.end, year.end + ONE_DAY]

    warnings = [is_warned(facilitator, course, starts_on=day, ends_on=day) for day in last_days]

    assert warnings == [True, False, False, True]


@pytest.mark.parametrize(("state", "must_reopen"), [("running", False), ("closed", True)])
def test_warning_says_when_the_course_must_be_reopened(facilitator, plan, state, must_reopen):
    course = make.course(state, days=(-9, -8), plan=plan)

    text = open_page(facilitator, "admin:trainings_course_desk", course.pk).text
    form = open_page(facilitator, "admin:trainings_course_change", course.pk)

    assert WARNING in text
    assert ("To change its plan, reopen the course." in text) == must_reopen
    assert bool(form.tree.xpath("//select[@name='plan']")) != must_reopen


@pytest.mark.parametrize(
    "facts",
    [{"plan": None}, {"starts_on": None, "ends_on": None}, {"state": "cancelled", "cancelled_because": "No teacher"}],
)
def test_no_warning_when_there_is_nothing_to_count(facilitator, plan, facts):
    course = make.course("draft", plan=plan)

    assert is_warned(facilitator, course)
    assert not is_warned(facilitator, course, **facts)


@pytest.fixture
def late_in_its_year(plan, time_machine):
    time_machine.move_to(dt.datetime.combine(plan.year.end - 30 * ONE_DAY, dt.time(8), dt.UTC))


def add_course(client, plan, first_day):
    values = {"title": "کارگاه فروش", "summary": "شرح", "provider": build.institution().pk, "kind": "ict"}
    values |= {"place": "سالن"}
    values |= {"seats": "10", "plan": plan.pk, "weekdays": [first_day.weekday()], "count": "1", "skips_holidays": None}
    values |= {"first_on": format_day(first_day, "numeric"), "starts_at": "9:00", "ends_at": "12:00"}
    return submit_form(client, f"/en{LIST}add/", values | {"level": "basic"})


@pytest.mark.usefixtures("late_in_its_year")
def test_new_course_refuses_another_years_plan(desk, plan):
    refused = add_course(desk, plan, plan.year.end + 20 * ONE_DAY)

    assert "This plan belongs to 1403, but the date does not." in refused.text
    assert not Course.objects.exists()


@pytest.mark.usefixtures("late_in_its_year")
def test_new_course_takes_its_years_plan(desk, plan):
    add_course(desk, plan, plan.year.end)

    assert Course.objects.get().plan == plan


def test_form_offers_only_its_years_plans(facilitator, plan):
    course = make.course("draft")

    form = open_page(facilitator, "admin:trainings_course_change", course.pk)

    assert form.tree.xpath("//select[@name='plan']/option[@value!='']") == []


@pytest.mark.usefixtures("late_in_its_year")
@pytest.mark.parametrize(("days_later", "keeps_plan"), [(30, True), (31, False)])
def test_postponing_into_next_year_drops_the_plan(desk, plan, days_later, keeps_plan):
    course = make.course(days=(7,), plan=plan)
    day = format_day(today() + days_later * ONE_DAY, "numeric")

    saved = submit_form(desk, f"/en{page(course)}", {"sessions-0-day": day})

    assert Course.objects.get().plan == (plan if keeps_plan else None)
    assert ("no longer belongs to the action plan" in saved.text) != keeps_plan


@pytest.mark.usefixtures("late_in_its_year")
def test_copy_loses_the_plan_with_next_years_sessions(desk, facilitator, plan):
    copy = copy_course(course=make.course(plan=plan), by=facilitator)
    assert copy.plan == plan
    day = plan.year.end + 20 * ONE_DAY
    series = {"first_on": format_day(day, "numeric"), "weekdays": [day.weekday()], "count": "1"}

    submit_form(desk, f"/en{page(copy, 'series')}", series | {"starts_at": "9:00", "ends_at": "12:00"})

    assert Course.objects.get(pk=copy.pk).plan is None


def test_copy_drops_a_past_years_plan(facilitator, plan):
    assert copy_course(course=make.course(plan=plan), by=facilitator).plan is None
