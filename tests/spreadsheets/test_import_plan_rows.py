"""Plans with merged activities, dates in an unknown order, and targets in words."""

import pytest

from actionplans.models import Activity, Indicator
from tests.spreadsheets.answering import settle
from tests.spreadsheets.importers import Wizard, drafts
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import Page

__all__ = ["desk"]  # a fixture
pytestmark = pytest.mark.django_db
HEADS = ["Plan", "Activity", "Start", "Finish"]
SENTENCE = "۳ دوره آموزشی برای مدیران واحدهای عضو خوشه در اهواز"


def merged(desk, first, *steps, heads=HEADS, columns="AB", **page):
    rows = [heads, ["Training", "Course", *first], *([None, None, *step] for step in steps)]
    return Wizard(desk, "plans", Page(rows, merged=[f"{at}2:{at}{len(rows)}" for at in columns], **page))


def periods(wizard):
    return [row[3:] for row in wizard.accept()]


@pytest.mark.parametrize("columns", ["AB", "B"])
def test_merged_activity_spans_its_steps(desk, columns):
    steps = ["1404/03/01", "1404/04/31"], ["1404/05/01", "1404/09/30"], ["1404/02/01", "1404/02/31"]
    wizard = merged(desk, *steps, columns=columns)
    assert len(wizard.page.context["checked"].row_notes) == 1
    assert wizard.items("skipped") == []
    assert periods(wizard) == [("1404/02/01", "1404/09/30")]


def test_steps_may_name_periods(desk):
    wizard = merged(desk, [None], ["تابستان"], ["آذر"], heads=["Plan", "Activity", "Period"])
    assert periods(wizard) == [("1404/04/01", "1404/09/30")]


def test_first_step_may_be_last_year(desk):
    wizard = merged(desk, ["1403/11/01", "1403/11/30"], ["1404/02/01", "1404/02/31"])
    assert periods(wizard) == [("1404/01/01", "1404/02/31")]


def test_step_weight_is_not_the_plans(desk):
    wizard = merged(desk, [100], [20], [30], heads=["Plan", "Activity", "Weight"])
    assert len(wizard.page.context["checked"].row_notes) == 1
    wizard.accept()
    assert drafts() == [("Training", 100)]


def test_merged_dates_need_no_warning(desk):
    heads = ["Plan", "Activity", "Period", "Objective"]
    wizard = merged(desk, ["آذر", None], [None, "Sales"], heads=heads, columns="ABC")
    assert wizard.items("warnings") == []


def test_last_step_without_a_finish_leaves_the_end_open(desk):
    wizard = merged(desk, ["1404/02/01", "1404/02/31"], ["1404/09/01", None])
    assert periods(wizard) == [("1404/02/01", "1404/12/29")]


def test_another_plans_row_is_no_step(desk):
    rows = [HEADS, ["Training", "Course", "مهر", "مهر"], ["Exports", None, "دی", "دی"]]
    Wizard(desk, "plans", Page(rows, merged=["B2:B3"])).accept()
    assert str(Activity.objects.get(title="Course").finish) == "2025-10-22"


def test_reversed_step_is_refused(desk):
    wizard = merged(desk, ["1404/01/01", "1404/09/30"], ["1404/05/01", "1404/04/01"])
    assert [problem[:2] for problem in wizard.problems] == [(3, "Finish")]


def test_steps_of_a_hidden_activity_extend_no_other(desk):
    rows = [HEADS, ["Training", "Survey", "مهر", "مهر"], [None, "Course", "دی", "دی"], [None, None, "بهمن", "بهمن"]]
    wizard = Wizard(desk, "plans", Page(rows, merged=["B3:B4"], hidden=[3]))
    assert periods(wizard.choose("omit")) == [("1404/07/01", "1404/07/30")]


def test_date_order_is_asked_before_refusing(desk):
    rows = [["Training", "Survey", "05/02/2025", "20/02/2025"], ["Training", "Course", "14/04/2025", "25/06/2025"]]
    wizard = Wizard(desk, "plans", [HEADS, *rows])
    assert wizard.problems == []
    assert periods(wizard.choose("day")) == [("1404/01/25", "1404/04/04")]


def test_sentence_as_target_says_when_done(desk):
    Wizard(desk, "plans", [["Plan", "Activity", "KPI", "هدف کمی"], ["Training", "Course", "Held", SENTENCE]]).accept()
    assert Activity.objects.get(title="Course").done_when == f"Held: {SENTENCE}"


def test_sentence_with_a_unit_is_a_target(desk):
    rows = [["Plan", "Activity", "KPI", "هدف کمی", "Unit"], ["Training", "Course", "Held", SENTENCE, "دوره"]]
    settle(Wizard(desk, "plans", rows), direction="up", unit="same").accept()
    assert Indicator.objects.get(title="Held").target == 3
