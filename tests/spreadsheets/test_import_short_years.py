"""Dates such as 04/02/01 in a file of plans."""

import pytest

from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Plan", "Activity", "Start", "Finish", "Period"]


@pytest.fixture
def upload(staff_client):
    build.year(1404, state="planning")

    def send(*dates):
        """Each activity is on its own sheet."""
        pages = [Page([HEADS, ["Fair", f"Step {at}", *cells]], f"Sheet{at}") for at, cells in enumerate(dates)]
        return Wizard(staff_client, "plans", as_xlsx(*pages))

    return send


def periods(wizard):
    return [row[3:] for row in wizard.accept()]


def test_file_gets_one_warning(upload):
    wizard = upload(
        ["04/02/01", "04/04/31"],
        ["۴۰۴/۲/۱", "۰۴-۰۴-۳۱"],
        [None, None, "از 04/02/01 تا 04/04/31."],
        [None, None, "04/02/01-1404/04/31"],
    )
    assert wizard.questions == {}
    assert wizard.text().count("shortened year") == 1
    assert periods(wizard) == [("1404/02/01", "1404/04/31")] * 4


def test_neighbouring_years_are_read(upload):
    wizard = upload(["03/12/01", "04/02/01"], ["04/11/01", "05/02/01"], ["05/02/01", "05/03/01"])
    assert "This row belongs to 1405" in wizard.text()
    assert periods(wizard) == [("1404/01/01", "1404/02/01"), ("1404/11/01", "1404/12/29")]


def test_last_years_file_is_moved(upload):
    assert periods(upload(["03/02/01", "03/04/31"])) == [("1404/02/01", "1404/04/31")]


def test_other_years_are_asked(upload):
    wizard = upload(["15/02/04", "1404/04/31"])
    assert "What period does “15/02/04” mean?" in wizard.text()
    assert "shortened year" not in wizard.text()
    [box] = wizard.form("answer").xpath(".//input[contains(@name, 'period')]/@name")
    assert periods(wizard.press("answer", {box: "04/02/15"})) == [("1404/02/15", "1404/04/31")]


def test_day_first_file_is_asked(upload):
    assert "What period does “05/02/04” mean?" in upload(["05/02/04", "31/04/04"]).text()
