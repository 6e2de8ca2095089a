"""A page or file for an earlier day states only what had happened by that day."""

import datetime as dt
import io

import pytest
from lxml import html
from openpyxl import load_workbook

from editions.documents.interim.reading import state_document
from members.models import ReturnRound
from persian.jalali import format_day, today
from tests.reports.build_courses import ended
from tests.reports.build_results import members, survey
from tests.reports.build_year import day, small_year
from tests.trainings import build_trainings

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
YEAR = "/en/progress/1403/"
COURSE_END = day(9, 15)
ONE_DAY = dt.timedelta(days=1)


@pytest.fixture
def year():
    made = small_year()
    course = ended(made.one, COURSE_END, 2, title_en="Welding")
    build_trainings.enrolment(course, state="completed")
    survey(1403, members(7), staff=107)
    return made.one.year


def on(when):
    return f"?as_of={format_day(when, 'iso')}"


def workbook_text(client, query=""):
    book = load_workbook(io.BytesIO(client.get(f"{YEAR}state.xlsx{query}").content))
    return str([list(sheet.values) for sheet in book])


def test_earlier_page_has_no_totals(client, year):
    text = client.get(YEAR + on(year.start)).text

    assert "The year in figures" not in text
    for part in ("trainings/", "firms/", "firms.csv"):
        assert YEAR + part not in text


def test_last_day_keeps_its_totals(client, year):
    text = client.get(YEAR + on(year.end)).text

    assert "The year in figures" in text
    for part in ("trainings/", "firms/", "firms.csv"):
        assert YEAR + part in text


@pytest.mark.parametrize(("days_later", "has_course"), [(-1, False), (0, True)])
def test_workbook_has_only_ended_courses(client, year, days_later, has_course):
    when = COURSE_END + days_later * ONE_DAY

    assert ("Welding" in workbook_text(client, on(when))) == has_course
    assert state_document(year, when)["trainings"]["sums"]["trained"] == (1 if has_course else None)


def test_workbook_leaves_out_a_later_survey(client, year):
    assert " 749" not in workbook_text(client, on(year.end - ONE_DAY))
    assert " 749" in workbook_text(client)


def test_earlier_day_keeps_a_closed_survey(year):
    ReturnRound.objects.update(opened_on=COURSE_END, due_on=COURSE_END, closed_on=COURSE_END)

    assert state_document(year, COURSE_END)["firms"]["total"]["staff"] == 749
    assert state_document(year, COURSE_END - ONE_DAY)["firms"] is None


def test_last_day_says_how_far_payments_count(client, year):
    assert state_document(year, year.end)["counted_until"] == today().isoformat()
    assert "counted_until" not in state_document(year, year.end - ONE_DAY)
    assert "Payments, closed gaps and the survey up to" in workbook_text(client)


@pytest.mark.parametrize("ending", ["pdf", "docx", "xlsx"])
def test_coming_year_has_no_status_report(client, year, time_machine, ending):
    time_machine.move_to(dt.datetime.combine(year.start - ONE_DAY, dt.time(8), dt.UTC))

    refused = client.get(f"{YEAR}state.{ending}")

    assert refused.status_code == 400
    assert "so it has no status report yet" in refused.text
    assert f"state.{ending}" not in client.get(YEAR).text


@pytest.mark.parametrize("path", ["", "plans/1/history/"])
def test_date_field_is_in_no_fold(client, year, path):
    (field,) = html.fromstring(client.get(YEAR + path).text).xpath("//input[@name='as_of']")

    assert not field.xpath("ancestor::details")
