"""Automatic counts of firms where a course's list has only names."""

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError

from actionplans.models import Indicator, IndicatorReading
from actionplans.registries.measures import breakdown_of, with_live
from actionplans.services import take_reading
from persian.jalali import today
from reports.domain.reading.reading import read_years
from tests.members import build_firms
from tests.support import build
from tests.support.surfaces import text_at
from tests.support.unverified_year import TODAY, build_year
from tests.trainings import build_trainings
from tests.trainings.certifying import ended_course, taught

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
each_measure = pytest.mark.parametrize("measure", ["firms-reached", "plan-reach", "cluster-reach"])


@pytest.fixture
def plans(time_machine):
    time_machine.move_to(TODAY)
    build.cluster()
    return build_year()


@pytest.fixture
def course(plans):
    return ended_course(plan=plans["Courses"])


def live_counts(plan, measure):
    """Return the count that the admin shows, and the one that the public page shows."""
    indicator = build.indicator(plan, measure=measure)
    (year,) = read_years(AnonymousUser(), counted=True)
    return [with_live(Indicator.objects.filter(pk=indicator.pk), today()).get().live, year.counted[0]["live"]]


def words_at(client, url):
    return " ".join(text_at(client, url).split())


@each_measure
def test_names_alone_give_no_count(course, measure):
    taught(course)

    assert live_counts(course.plan, measure) == [None, None]


@each_measure
def test_nobody_trained_counts_zero(course, measure):
    taught(course, attended=0, state="no_show")

    assert live_counts(course.plan, measure) == [0, 0]


@each_measure
def test_one_recorded_firm_is_counted(course, measure):
    taught(course)
    build_trainings.enrolment(course, state="completed", firm=build_firms.firm())

    assert live_counts(course.plan, measure) == [1, 1]


@pytest.mark.parametrize("measure", ["firms-reached", "plan-reach"])
def test_another_plan_counts_zero(plans, course, measure):
    taught(course)

    assert live_counts(plans["Fair"], measure) == [0, 0]


@each_measure
def test_no_reading_is_taken(facilitator, course, measure):
    taught(course)

    with pytest.raises(ValidationError) as refusal:
        take_reading(indicator=build.indicator(course.plan, measure=measure), as_of=today(), by=facilitator)

    assert refusal.value.code == "not_recorded"
    assert not IndicatorReading.objects.exists()


@each_measure
def test_breakdown_gives_no_zero(course, measure):
    taught(course)

    _head, rows = breakdown_of(build.indicator(course.plan, measure=measure), today())

    assert rows[-1][-1] == "not recorded"


@pytest.mark.parametrize("measure", ["plan-reach", "cluster-reach"])
def test_breakdown_by_type_marks_courses(course, measure):
    taught(course)

    _head, rows = breakdown_of(build.indicator(course.plan, measure=measure), today())

    assert dict(rows)["Courses"] == "not recorded"


def test_breakdown_judges_each_course(course):
    taught(course)
    build_trainings.enrolment(ended_course(plan=course.plan, days=(-3,)), state="completed", firm=build_firms.firm())
    ended_course(plan=course.plan, days=(-2,))

    _head, rows = breakdown_of(build.indicator(course.plan, measure="firms-reached"), today())

    assert [row[3:] for row in rows] == [["not recorded"], [1], [0]]


def test_admin_explains_the_missing_count(client, facilitator, course):
    taught(course)
    build.indicator(course.plan, measure="firms-reached")
    client.force_login(facilitator)

    text = words_at(client, "/en/admin/actionplans/counts/")

    assert "not recorded firms reached by courses People were trained, but none of them has a recorded firm." in text
    assert "not published yet" not in text


def test_visit_list_gives_no_zero(client, facilitator, course):
    taught(course)
    client.force_login(facilitator)

    text = words_at(client, "/en/admin/reach/visit/")

    assert "— each counted once" in text
    assert "Courses: —" in text
