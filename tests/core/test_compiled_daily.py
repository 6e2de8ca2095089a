"""Statements that are compiled once a day."""

import datetime as dt

import pytest
import time_machine
from django.urls import get_resolver

from actionplans.models import IndicatorReading, ProgressEntry
from cluster_portal.dashboard.start_facts import compiled_facts
from core.db import subqueries
from core.db.subqueries import compile_query, compiled_daily
from council.models import Section
from persian.jalali import today

DAY = dt.date(2030, 6, 1)
REPORTS = [(ProgressEntry,), (IndicatorReading,)]
ARGUMENTS = {"overdue_in": [(1, DAY)], "unanswered_returns": REPORTS, "is_replaced": REPORTS, "is_retracted": REPORTS}


def at(hour, day=DAY):
    return time_machine.travel(dt.datetime.combine(day, dt.time(hour), tzinfo=dt.UTC))


def statements(hour):
    get_resolver().check()  # imports every module that has one
    with at(hour):
        built = [build(*args) for build in subqueries.COMPILED for args in ARGUMENTS.get(build.__name__, [()])]
        facts = [(fact.sql, fact.params) for fact in compiled_facts.__wrapped__(DAY).values()]
        return [compile_query(rows) for rows in built] + facts


def test_no_hour_and_no_row():
    """Without the ``db`` fixture, any query fails."""
    assert len(subqueries.COMPILED) > 10
    assert statements(6) == statements(12)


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
