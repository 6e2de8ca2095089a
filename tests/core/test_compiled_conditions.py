"""Conditions that are compiled once a day."""

import datetime as dt

import pytest
import time_machine
from django.db.models import Exists, OuterRef

from core.db import conditions
from council.models import Section
from persian.jalali import today

pytestmark = pytest.mark.django_db


@pytest.fixture
def builds(monkeypatch):
    monkeypatch.setattr(conditions, "COMPILED", [])
    return []


@pytest.fixture
def is_todays(builds):
    @conditions.compiled_condition
    def todays():
        builds.append(today())
        return Section.objects.filter(order=today().day)

    return todays


@pytest.fixture(autouse=True)
def sections():
    Section.objects.create(order=1, name="Looms")
    Section.objects.create(order=2, name="Dyes")
    with time_machine.travel(dt.datetime(2030, 6, 1, 6, tzinfo=dt.UTC)):
        yield


def test_each_row_has_its_answer(is_todays, builds):
    assert dict(Section.objects.values_list("name", is_todays())) == {"Looms": True, "Dyes": False}
    assert Section.objects.get(~is_todays()).name == "Dyes"
    assert len(builds) == 1


def test_it_follows_into_a_subquery(is_todays):
    earlier = Section.objects.filter(is_todays(), order__lt=OuterRef("order"))
    assert Section.objects.get(Exists(earlier)).name == "Dyes"


def test_each_day_has_its_own(is_todays):
    assert Section.objects.get(is_todays()).name == "Looms"
    with time_machine.travel(dt.datetime(2030, 6, 2, 6, tzinfo=dt.UTC)):
        assert Section.objects.get(is_todays()).name == "Dyes"
