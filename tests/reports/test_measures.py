"""What the portal counts for indicators: figures worked out by hand in ``build_courses``."""

from decimal import Decimal

import pytest

from actionplans.models import Indicator
from actionplans.registries.measures import breakdown_of, choices, with_live
from dues.hooks.measures import MEASURES as DUES_MEASURES
from reach.hooks.measures import MEASURES as REACH_MEASURES
from reports.domain.measures import MEASURES
from tests.members import build_firms
from tests.reports.build_courses import answer, two_courses
from tests.reports.build_year import day, small_year
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.models import Enrolment

pytestmark = pytest.mark.django_db
SHAHRIVAR, LAST = day(6, 31), day(12, 30)


def live(plan, last):
    """Every measure of a plan up to a day."""
    for number, measure in enumerate(MEASURES, 50):
        Indicator.objects.get_or_create(
            plan=plan, number=number, defaults={"title": measure.key, "unit": "-", "target": 1, "measure": measure.key}
        )
    return {row.measure: row.live for row in with_live(Indicator.objects.filter(plan=plan, number__gte=50), last)}


def test_the_counts_of_courses_are_those_worked_out_by_hand():
    year = small_year()
    two_courses(year.one, year.two)

    assert live(year.one, SHAHRIVAR) == {
        "people-trained": 2, "people-completed": 1, "certificates": 1, "firms-reached": 1,
        "pass-share": Decimal("50.00"), "satisfaction": None, "active-firms": 2, "jobs": None, "jobs-added": None,
        "taken-on": 0, "taken-on-from-courses": 0, "joint-contracts": 0, "active-networks": 0,
    }  # fmt: skip
    assert live(year.one, LAST) == {
        "people-trained": 3, "people-completed": 2, "certificates": 2, "firms-reached": 2,
        "pass-share": Decimal("75.00"), "satisfaction": None, "active-firms": 2, "jobs": None, "jobs-added": None,
        "taken-on": 0, "taken-on-from-courses": 0, "joint-contracts": 0, "active-networks": 0,
    }  # fmt: skip


def test_a_firm_is_not_counted_between_leaving_and_rejoining():
    year, firm = small_year(), build_firms.firm(active_since=build_firms.LONG_AGO, rejoined_on=LAST)
    firm.gaps.create(left_on=SHAHRIVAR, rejoined_on=LAST)

    assert [live(year.one, day)["active-firms"] for day in (SHAHRIVAR, LAST)] == [0, 1]


def test_a_plan_without_courses_counts_nobody_and_shows_no_share():
    year = small_year()

    assert live(year.two, LAST) == {
        "people-trained": 0, "people-completed": 0, "certificates": 0, "firms-reached": 0,
        "pass-share": None, "satisfaction": None, "active-firms": 0, "jobs": None, "jobs-added": None,
        "taken-on": 0, "taken-on-from-courses": 0, "joint-contracts": 0, "active-networks": 0,
    }  # fmt: skip


def test_a_course_with_four_answers_is_in_no_sum_and_one_with_five_is():
    """Course two gets 4, 2 and then 5, 5, 1: 3 of 5. The two answers of course one stay out: they would tell of few."""
    year = small_year()
    courses = two_courses(year.one)
    for grade in (5, 5):
        answer(make.enrolment(courses.second, state=Enrolment.State.COMPLETED), grade)
    assert live(year.one, LAST)["satisfaction"] is None

    answer(make.enrolment(courses.second, state=Enrolment.State.COMPLETED), 1)

    assert live(year.one, LAST)["satisfaction"] == Decimal("60.00")
    row = build.indicator(year.one, measure="satisfaction")
    assert breakdown_of(row, LAST) == (["پاسخ‌ها", "خوب یا بسیار خوب"], [[5, 3]])


def test_jobs_are_hidden_below_five_returns():
    year = small_year()
    for staff in (5, 8, 20, 30):
        build_firms.firm_return(build_firms.firm(), staff=staff, women=0, graduates=0)
    assert live(year.one, LAST)["jobs"] is None

    build_firms.firm_return(build_firms.firm(), staff=40, women=0, graduates=0)

    assert live(year.one, LAST)["jobs"] == 103


def test_what_a_count_is_made_of_names_courses_and_no_person():
    year = small_year()
    two_courses(year.one)
    row = build.indicator(year.one, measure="people-trained")

    assert breakdown_of(row, LAST) == (
        ["دوره", "عنوان", "تاریخ پایان", "آموزش‌دیدگان"],
        [["one", "دوره یکم", "۱۴۰۳/۰۴/۲۰", 2], ["two", "دوره دوم", "۱۴۰۳/۰۷/۲۰", 2]],
    )


def test_all_counts_of_a_year_are_one_question(django_assert_num_queries):
    year = small_year()
    two_courses(year.one)
    for measure in MEASURES:
        build.indicator(year.one, measure=measure.key)

    with django_assert_num_queries(1):
        rows = list(with_live(Indicator.objects.filter(plan=year.one), LAST).order_by("number"))

    assert [row.live for row in rows] == [3, 2, 2, 2, Decimal("75.00"), None, 2, None, None, 0, 0, 0, 0]


def test_a_course_of_another_year_or_without_results_does_not_count():
    year = small_year()
    courses = two_courses(year.one)
    type(courses.second).objects.filter(pk=courses.second.pk).update(ends_on=day(1, 5, 1404))
    assert live(year.one, day(1, 20, 1404))["people-trained"] == 2  # of course one only: the year ends on 30 Esfand

    Enrolment.objects.filter(course=courses.first).update(state=Enrolment.State.NO_SHOW)
    assert live(year.one, LAST)["people-trained"] == 0


def test_the_form_offers_every_measure_with_its_words():
    offered = (*MEASURES, *DUES_MEASURES, *REACH_MEASURES)
    assert [key for key, _label in choices()] == ["", *(measure.key for measure in offered)]
    assert [str(label) for _key, label in choices()][1] == "آموزش‌دیدگان دوره‌ها"
