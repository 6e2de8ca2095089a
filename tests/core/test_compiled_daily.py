"""Statements that are compiled once a day."""

import datetime as dt

import pytest
import time_machine
from django.db.models import Exists, F, OuterRef, Q, Value
from django.urls import get_resolver

from actionplans.models import IndicatorReading, ProgressEntry
from cluster_portal.dashboard.start_facts import compiled_facts
from core.db import subqueries
from core.db.subqueries import annotations_compiled_daily, compile_annotations, compile_query, compiled_daily
from council.models import Cluster, Section
from persian.jalali import today

DAY = dt.date(2030, 6, 1)
REPORTS = [(ProgressEntry,), (IndicatorReading,)]
ARGUMENTS = {
    "is_replaced": REPORTS,
    "is_retracted": REPORTS,
    "obstacle_columns": [(DAY,)],
    "overdue_in": [(1, DAY)],
    "reading_columns": [(DAY,)],
    "role_permissions": [(1,)],
    "unanswered_returns": REPORTS,
    "unreported_on": [(DAY,)],
}


def at(hour, day=DAY):
    return time_machine.travel(dt.datetime.combine(day, dt.time(hour), tzinfo=dt.UTC))


def statements(hour):
    get_resolver().check()  # imports every module that has one
    with at(hour):
        built = [build(*args) for build in subqueries.COMPILED for args in ARGUMENTS.get(build.__name__, [()])]
        facts = [(fact.sql, fact.params) for fact in compiled_facts.__wrapped__(DAY).values()]
        return [compile_query(rows) for rows in built] + facts


def test_no_hour_and_no_row(db, django_assert_num_queries):
    with django_assert_num_queries(0):
        assert statements(6) == statements(12)
    assert len(subqueries.COMPILED) > 10


@pytest.fixture
def builds(monkeypatch):
    monkeypatch.setattr(subqueries, "COMPILED", [])
    return []


@pytest.fixture
def numbered(db, builds):
    @compiled_daily
    def from_today(offset):
        builds.append(offset)
        return Section.objects.filter(order=today().day + offset)

    return from_today


def test_rows_are_never_kept(numbered, builds):
    with at(6):
        assert list(numbered(0)) == []
        section = Section.objects.create(order=today().day, name="Looms")
        assert list(numbered(0)) == [section]
    assert builds == [0]


def test_each_day_and_argument_has_its_own(numbered):
    Section.objects.create(order=1, name="Looms")
    Section.objects.create(order=2, name="Dyes")
    with at(6):
        assert numbered(0).get().name == "Looms"
        assert numbered(1).get().name == "Dyes"
    with at(6, DAY + dt.timedelta(days=1)):
        assert numbered(0).get().name == "Dyes"


@pytest.fixture
def is_followed(db, builds):
    @annotations_compiled_daily
    def is_followed(step):
        builds.append(step)
        later = Section.objects.filter(order=OuterRef("order") + step * today().day)
        return Section.objects.annotate(is_followed=Exists(later))

    return lambda step: list(Section.objects.order_by("order").values_list(is_followed(step)["is_followed"], flat=True))


def test_annotations_read_the_rows_of_each_query(is_followed, builds):
    Section.objects.create(order=1, name="Looms")
    with at(6):
        assert is_followed(1) == [False]
        Section.objects.create(order=2, name="Dyes")
        assert is_followed(1) == [True, False]
    assert builds == [1]


def test_annotations_follow_the_day_and_the_argument(is_followed):
    Section.objects.create(order=1, name="Looms")
    Section.objects.create(order=2, name="Dyes")
    with at(6):
        assert is_followed(1) == [True, False]
        assert is_followed(-1) == [False, True]
    with at(6, DAY + dt.timedelta(days=1)):
        assert is_followed(1) == [False, False]


@pytest.mark.django_db
@pytest.mark.parametrize("text", ["Looms", "100% wool", "%s", "the weavers' hall", "رنگرزی؟ ?"])
def test_a_value_survives_being_compiled_twice(text):
    Section.objects.create(order=1, name=text)
    rows = Section.objects.annotate(said=Value(text), is_named=Q(name=text), day=Value(DAY))
    for _time in range(2):
        rows = Section.objects.annotate(**compile_annotations(rows))
        assert rows.filter(order=1).values_list("said", "is_named", "day").get() == (text, True, DAY)


def test_an_annotation_that_needs_a_join_is_refused():
    with pytest.raises(ValueError, match="join"):
        compile_annotations(Cluster.objects.annotate(host=F("host_institution__name")))
