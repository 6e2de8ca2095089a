"""Which column of a file of readings is the result, and which values are new."""

from decimal import Decimal

import pytest

from actionplans.importing.readings import readings_importer
from actionplans.models import IndicatorReading
from tests.spreadsheets.answering import settle, subjects
from tests.spreadsheets.importers import SATISFIED, TRAINED, Wizard, stored
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import Page, as_xlsx

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = "1403/06/31"
HEADS = ["شاخص", "تاریخ", "مقدار"]


@pytest.fixture
def send(desk, importing_user):
    def upload(*rows, heads=HEADS):
        content = as_xlsx(Page([heads, *([indicator, DAY, *cells] for indicator, *cells in rows)]))
        return Steps(importing_user, readings_importer(importing_user), content, "readings.xlsx")

    return upload


def values():
    return [value for _title, value in stored("readings")]


@pytest.mark.parametrize(
    "heads", [["مقدار", "عملکرد"], ["وضعیت موجود", "عملکرد نه ماهه"], ["هدف سال", "مقدار"], ["مهر", "آبان"]]
)
def test_rival_column_is_asked_about(desk, heads):
    wizard = Wizard(desk, "readings", [[*HEADS[:2], *heads], [TRAINED, DAY, 60, 30]])
    assert wizard.selected == [""]
    assert wizard.choose("3").accept() == [(TRAINED, 30)]


def test_empty_result_does_not_publish_the_target(send):
    assert subjects(send([TRAINED, 60], heads=[*HEADS, "عملکرد"])) == {"column"}


def test_column_is_asked_for_each_file(send):
    send([TRAINED, 60, 30], heads=[*HEADS, "عملکرد"]).choose("3").write()
    assert subjects(send([TRAINED, 60, 35], heads=[*HEADS, "عملکرد"])) == {"column"}


def test_row_numbers_are_no_rival(send):
    send([TRAINED, 30, 1], heads=[*HEADS, "ردیف"]).write()
    assert values() == [30]


def test_unknown_column_is_asked_about(send):
    checked = send([TRAINED, 30, "Fair"], heads=[*HEADS, "Tasca"]).checked
    assert checked.unmatched == ["Tasca"]
    assert not checked.is_good


@pytest.mark.parametrize(("cell", "asked"), [("واحد آموزش", ["واحد"]), ("نفر", [])])
def test_department_is_no_unit(send, cell, asked):
    assert send([TRAINED, 30, cell], heads=[*HEADS, "واحد"]).checked.unmatched == asked


def test_two_values_for_a_day_are_refused(send):
    send([TRAINED, 30]).write()
    assert [problem[1] for problem in send([TRAINED, 30], [TRAINED, 40]).checked.problems] == [3]


def test_open_data_comes_back_unasked(desk, send):
    for value in (30, 40):
        send([TRAINED, value]).write()
    wizard = Wizard(desk, "readings", desk.get("/open-data/readings.csv").getvalue(), "readings.csv")
    assert wizard.page.context["is_good"]
    assert wizard.page.context["is_empty"]


def test_repeated_row_counts_once(send):
    send([TRAINED, 30], [TRAINED, 30]).write()
    assert values() == [30]


def test_right_value_corrects_a_mistake(send):
    for value in (30, 40, 30):
        settle(send([TRAINED, value]), corrected="record").write()
    assert IndicatorReading.objects.counting().first().value == 30
    assert send([TRAINED, 30]).checked.rows == []


@pytest.mark.parametrize(("answer", "expected"), [("fraction", ["85.5"]), ("right", ["0.86"]), ("wrong", [])])
def test_fraction_of_a_percentage_is_asked_about(send, answer, expected):
    settle(send([SATISFIED, 0.855]), far_value=answer).write()
    assert values() == list(map(Decimal, expected))


@pytest.mark.parametrize(
    ("row", "is_asked"),
    [([TRAINED, 30_000], True), (["فروش", 3], True), ([TRAINED, 2], False), (["فروش", "3 میلیون ریال"], False)],
)
def test_far_value_is_asked_about(send, row, is_asked):
    assert subjects(send(row)) == ({"far_value"} if is_asked else set())


def test_other_unit_is_asked_about(send):
    assert settle(send([TRAINED, "30 دوره"]), unit="other").checked.problems
    settle(send([TRAINED, "30 فراگیر"]), unit="same").write()
    assert values() == [30]
