"""Helpers that only older programs call still give their results."""

import datetime as dt
from decimal import Decimal
from types import SimpleNamespace

import pytest
from django import forms
from django.db import connection

from actionplans.services.years import held_plans
from compat import first_release
from compat.curve import curve
from editions.domain.released.chart import ProgressChart, Totals
from members.importing.sheets import made_file
from persian.jalali import month_ends, year_of
from reports.domain.reading.reading import read_trainings
from reports.domain.wording.words import Words
from tests.support import build
from tests.trainings.certifying import ended_course


@pytest.mark.parametrize("extension", ["csv", "xlsx"])
def test_read_rows_starts_with_headings(extension):
    rows = [("name", "city"), ("Karun", "Ahvaz")]
    with made_file(rows, extension, "Firms") as file:
        assert list(first_release.read_rows(file.read(), f"firms.{extension}")) == rows


def test_dress_skips_checkboxes():
    form = forms.Form()
    form.fields = {"name": forms.CharField(), "agrees": forms.BooleanField()}
    first_release.dress(form)
    assert [field.widget.attrs for field in form.fields.values()] == [{"class": "field field--wide"}, {}]


def test_compiled_counts_can_be_executed(db):
    build.year()
    sql, parameters, _field = first_release.compiled_counts()["gaps"]
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {sql} FROM council_programyear", parameters)  # noqa: S608  (compiled by Django)
        assert cursor.fetchall() == [(0,)]


def test_curve_keeps_its_geometry(db, english):
    day = dt.date(2024, 9, 18)
    point = SimpleNamespace(day=day, planned=Decimal(50), reported=Decimal(40), verified=Decimal(30))
    chart = curve(build.year(), day, [point], month_ends(1403), Words("en"))
    assert chart["verified"] == "4.0,100.0 50.0,70.0"
    assert [float(label["y"]) for label in chart["labels"]] == [193, 220.5]


def test_held_plans_takes_one_state_or_several(db):
    draft, other = build.plan(), build.plan()
    build.approve(other)
    other.refresh_from_db()
    year = draft.year

    assert held_plans(year, "draft") == held_plans(year, state="draft") == [draft]
    assert held_plans(year, states=["draft", other.state]) == [draft, other]


def test_read_trainings_takes_a_year(db):
    course = ended_course()
    year = build.year(year_of(course.ends_on))

    assert read_trainings(year) == read_trainings(year=year) == [course]
    assert read_trainings(build.year(year.year - 1)) == []


@pytest.mark.parametrize(
    ("of_plan", "title"), [(True, "Share of the plan’s work"), (False, "Share of the year’s work")]
)
def test_progress_chart_can_be_of_a_plan(db, english, of_plan, title):
    day = dt.date(2024, 9, 18)
    point = SimpleNamespace(day=day, planned=Decimal(50), reported=Decimal(40), verified=Decimal(30))

    assert title in ProgressChart(build.year(), day, [point], Words("en"), of_plan).large()


def test_progress_chart_takes_figures_fifth():
    first = (None, dt.date(2024, 9, 18), [], Words("en"))
    totals = Totals(Decimal(30), Decimal(50), has_verification=True, is_final=False, update_overdue=False)

    assert ProgressChart(*first, totals) == ProgressChart(*first, figures=totals)
    assert ProgressChart(*first, None) == ProgressChart(*first)
    assert ProgressChart(*first, None, totals).figures == totals
