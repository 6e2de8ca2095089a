"""Dates, weights and columns that can be read in two ways in a file of plans."""

import pytest

from actionplans.importing.drafting import plans_importer
from actionplans.models import Activity
from tests.spreadsheets.answering import settle, subjects
from tests.spreadsheets.importers import jalali
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Plan", "Activity"]
STAND = ["Fair", "Stand"]


@pytest.fixture
def send(staff):
    year = build.year(1406, state="planning")
    build.institution("bank", "Bank")
    return lambda *rows: Steps(staff, plans_importer(year, staff), as_xlsx(Page(list(rows))), "plans.xlsx")


def period():
    activity = Activity.objects.get()
    return jalali(activity.start), jalali(activity.finish)


@pytest.mark.parametrize(("heads", "cells"), [(["Period"], ["Q2"]), (["Q1", "Q2"], [None, "x"])])
@pytest.mark.parametrize(
    ("calendar", "expected"), [("2027", ("1406/01/12", "1406/04/09")), ("jalali", ("1406/04/01", "1406/06/31"))]
)
def test_calendar_of_quarters_is_asked(send, heads, cells, calendar, expected):
    steps = send(["Work plan 2027"], [*HEADS, *heads], [*STAND, *cells])
    assert subjects(steps) == {"calendar"}
    settle(steps, calendar=calendar).write()
    assert period() == expected


@pytest.mark.parametrize(("title", "cell"), [("Work plan 1406", "Q2"), ("Work plan", "Q2 2027"), ("2027", "تابستان")])
def test_clear_quarter_needs_no_question(send, title, cell):
    assert send([title], [*HEADS, "Period"], [*STAND, cell]).checked.is_good


@pytest.mark.parametrize(("order", "start"), [("first", "1406/02/05"), ("last", "1406/01/01")])
def test_short_date_with_two_years_is_asked(send, order, start):
    steps = send([*HEADS, "Start", "Finish"], [*STAND, "06/02/05", "06/09/06"])
    assert subjects(steps) == {"short_date_order"}
    settle(steps, short_date_order=order).write()
    assert period()[0] == start


def test_unreadable_duration_is_asked_about(send):
    steps = send([*HEADS, "Start", "Duration"], [*STAND, "1406/02/01", "۴۰ روز کاری"])
    settle(steps, length="2 months").write()
    assert period() == ("1406/02/01", "1406/03/31")


@pytest.mark.parametrize(("meaning", "weights"), [("fractions", [20, 30]), ("percentages", ["0.20", "0.30"])])
def test_small_weights_are_asked_about(send, meaning, weights):
    steps = send([*HEADS, "Weight"], [*STAND, 0.2], ["Fair", "Travel", 0.3])
    settle(steps, scale=meaning).write()
    assert sorted(map(float, Activity.objects.values_list("weight", flat=True))) == list(map(float, weights))


@pytest.mark.parametrize(
    ("heads", "rows", "asked"),
    [
        (["Plan", "موضوع", "Start"], [[*STAND, "1406/02/01"]], "موضوع"),
        (["Plan", "موضوع", "Budget (rials)"], [[*STAND, 10**6]], "موضوع"),
        ([*HEADS, "موضوع"], [[*STAND, "Exports"]], "موضوع"),
        ([*HEADS, "واحد"], [[*STAND, "Sales"]], "واحد"),
        ([*HEADS, "واحد", "Budget (rials)"], [[*STAND, "Sales", 10**6]], "واحد"),
        (["Plan", "وزن", "Activity"], [["Fair", 50, "Stand"], ["Fair", 50, "Travel"]], "وزن"),
        (["Plan", "وزن", "Activity"], [["Fair", 60, "Stand"], ["Fair", 30, "Travel"]], "وزن"),
    ],
)
def test_doubtful_column_is_asked_about(send, heads, rows, asked):
    assert send(heads, *rows).checked.unmatched == [asked]


def test_funder_without_amounts_is_named(send):
    steps = send([*HEADS, "Funder"], [*STAND, "Bank"])
    assert steps.items("warnings") == ["No column of amounts was found, so “Funder” is not imported."]


def test_independent_questions_share_a_page(send):
    heads = [*HEADS, "Period", "KPI", "مقدار هدف", "Unit", "Budget (million rials)", "Funder"]
    steps = send(heads, [*STAND, "Q2", "Visits", 5, "people", 90, "Bank"], ["Fair", "Travel", *[None] * 4, 90, "Bank"])
    assert subjects(steps) == {"calendar", "direction", "filled_down"}
    assert set(steps.selected) == {""}
