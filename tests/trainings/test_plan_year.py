"""A plan counts only the courses that end in its year, so the office must see which year a plan belongs to."""

import datetime as dt

import pytest

from tests.dues.pages import open_page
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.models import Course

pytestmark = pytest.mark.usefixtures("db", "english")
WARNING = "The related action plan belongs to 1403, but the course ends in another year."
ONE_DAY = dt.timedelta(days=1)


@pytest.fixture
def plan():
    made = build.plan()
    build.approve(made)
    return made


def is_warned(user, course, **facts):
    Course.objects.filter(pk=course.pk).update(**facts)
    return WARNING in open_page(user, "admin:trainings_course_desk", course.pk).text


def test_form_names_the_year_of_each_plan(facilitator, plan):
    page = open_page(facilitator, "admin:trainings_course_add")

    assert page.tree.xpath("//select[@name='plan']/option[@value!='']/text()") == [f"{plan} (1403)"]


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
