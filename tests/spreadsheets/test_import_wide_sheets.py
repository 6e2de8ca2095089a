"""Plans with a column for each week, and sheets with too many columns."""

import pytest

from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.workbooks import WRITERS, Page, as_xlsx
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Plan", "Activity", "Start", "Finish"]
ROW = ["Fair", "Stand", "1404/02/01", "1404/04/31"]
IMPORTED = [("Fair", "Stand", 100, *ROW[2:])]
ADVICE = "A sheet can have at most 78 columns. Delete the columns that you do not need."


def as_csv(page):
    return "\n".join(map(",".join, page.rows)).encode()


def as_html(page):
    rows = ["<tr><td>" + "<td>".join(row) for row in page.rows]
    return f"<html><table>{''.join(rows)}</table></html>".encode()


FORMATS = WRITERS | {"csv": as_csv, "html": as_html}


@pytest.fixture(autouse=True)
def year():
    return build.year(1404, state="planning")


def chart(width):
    weeks = [f"Week {number + 1}" for number in range(width - len(HEADS))]
    return Page([HEADS + weeks, ROW + ["x"] * len(weeks)], "Chart")


@pytest.mark.parametrize("ending", FORMATS)
def test_weeks_are_listed_as_unread(staff_client, ending):
    wizard = Wizard(staff_client, "plans", FORMATS[ending](chart(78)), f"plans.{ending}")
    [skipped] = wizard.items("skipped")
    assert skipped.count("Week") == 74
    assert wizard.accept() == IMPORTED


@pytest.mark.parametrize("ending", FORMATS)
def test_wide_sheet_must_lose_columns(staff_client, ending):
    assert Wizard(staff_client, "plans", FORMATS[ending](chart(79)), f"plans.{ending}").problems == [ADVICE]


def test_wide_second_sheet_is_named(staff_client):
    wizard = Wizard(staff_client, "plans", as_xlsx(Page([HEADS, ROW]), chart(79)))
    assert ADVICE in wizard.text()
    assert wizard.accept() == IMPORTED


@pytest.mark.parametrize("group", ["زمان‌بندی", "زمان‌بندی (هفته)", "زمان اجرا", "هفته"])
def test_numbered_weeks_are_not_months(staff_client, group):
    rows = [["Plan", "Activity", group], [None, None, *range(1, 53)], ["Fair", "Stand", *[None] * 8, *"xxxxxxxx"]]
    wizard = Wizard(staff_client, "plans", Page(rows, merged=["A1:A2", "B1:B2", "C1:BB1"]))
    assert wizard.questions == {}
    assert wizard.accept() == [("Fair", "Stand", 100, "1404/01/01", "1404/12/29")]


@pytest.mark.parametrize(
    ("group", "week"), [("خرداد", "{}"), ("خرداد", "هفته {}"), ("زمان‌بندی", "هفته {}"), ("زمان‌بندی", "W{}")]
)
def test_grouped_weeks_raise_no_question(staff_client, group, week):
    rows = [[*HEADS, group], [*[None] * 4, *map(week.format, range(1, 5))], [*ROW, *"xxxx"]]
    wizard = Wizard(staff_client, "plans", Page(rows, merged=["A1:A2", "B1:B2", "C1:C2", "D1:D2", "E1:H1"]))
    assert wizard.questions == {}
    assert len(wizard.items("skipped")) == 4
    assert wizard.accept() == IMPORTED
