"""Which year, day, sheet and activity a row of progress is for."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.importing.progress.importer import progress_importer
from actionplans.models import ProgressEntry
from persian.jalali import parse_any_day, parse_day
from spreadsheets.importing import wizard
from spreadsheets.importing.asked_column import answer_key
from tests.actionplans import build_plans
from tests.actionplans.progress_files import HEADS, answer, confirm, import_url, upload
from tests.simulation.browser import Browser
from tests.spreadsheets.answering import settle, subjects
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
SURVEY = ["Market", "Survey", 40]
DATED = [*HEADS, "Start", "Finish"]
SPRING = ["1403/02/01", "1403/03/31"]
AUTUMN = ["1403/07/01", "1403/09/30"]


@pytest.fixture(scope="module")
def running_year(shared):
    by = build.user()
    year = build_plans.planning_year()
    plan = build.plan(year=year, title="Market", weight=100)
    build.activity(plan, weight=50, title="Survey")
    for start, finish in (SPRING, AUTUMN):
        build.activity(plan, weight=25, title="Visit", start=parse_day(start), finish=parse_day(finish))
    build_plans.decide(year, (plan, "approve", {}), by=by)
    services.approve_year(year=year, by=by)
    services.start_year(year=year, by=by)
    year.refresh_from_db()
    return year


@pytest.fixture
def send(running_year):
    def run(*pages):
        """The third column is the progress, for the last day of Shahrivar."""
        pages = [page if isinstance(page, Page) else Page(page) for page in pages]
        steps = Steps(None, progress_importer(running_year, None), as_xlsx(*pages), "a.xlsx")
        heads = steps.sent.sheets[0].table.heads
        steps.sent.answers.values = {"as_of": "1403/06/31", answer_key(heads): "2"}
        steps.sent.read(steps.importer, steps.sent.answers)
        steps.checked = wizard.check(steps.importer, steps.sent)
        return steps

    return run


def figures(steps):
    assert steps.checked.is_good
    return {entry.activity.number: entry.percent for entry in steps.checked.content.entries}


@pytest.mark.parametrize(
    "page",
    [
        Page([[*HEADS, "Year"], [*SURVEY, 1402]]),
        Page([DATED, [*SURVEY, "1402/02/01", "1402/09/01"]]),
        Page([["گزارش پیشرفت سال ۱۴۰۲"], HEADS, SURVEY]),
        Page([HEADS, SURVEY], "1402"),
    ],
    ids=["column", "dates", "title", "sheet"],
)
def test_other_year_is_asked_about(send, page):
    assert subjects(send(page)) == {"progress_year"}
    assert figures(settle(send(page), progress_year="1403")) == {1: 40}
    assert "import it there" in settle(send(page), progress_year="1402").checked.problems[0][3]


@pytest.mark.parametrize(
    ("page", "day"),
    [
        (Page([["گزارش آذر ۱۴۰۳"], HEADS, SURVEY]), "1403/09/30"),
        (Page([["تاریخ: 1403/08/15"], HEADS, SURVEY]), "1403/08/15"),
        (Page([HEADS, SURVEY], "آبان"), "1403/08/30"),
        (Page([["گزارش دی ماه"], ["Plan", "Activity", "عملکرد مهر"], SURVEY]), "1403/07/30"),
        (Page([[*HEADS, "Reported on"], [*SURVEY, "1403/10/20"]]), "1403/10/20"),
    ],
    ids=["title", "date", "sheet", "heading before title", "column"],
)
def test_files_own_day_is_proposed(send, page, day):
    (question,) = send(page).checked.missing
    assert parse_any_day(question.said) == parse_day(day)


@pytest.mark.parametrize("title", ["گزارش شهریور ۱۴۰۳", "خوشه نساجی مهر", "فروردین تا شهریور", "تاریخ: 1404/01/15"])
def test_agreeing_title_needs_no_question(send, title):
    assert figures(send([[title], HEADS, SURVEY])) == {1: 40}


def test_proposed_day_is_stored(running_year, facilitator):
    page = upload(Browser(facilitator, lambda: None), [["گزارش آذر ۱۴۰۳"], HEADS, SURVEY])
    confirm(answer(page, {}))
    assert ProgressEntry.objects.get().as_of == dt.date(2024, 12, 20)


def test_upload_starts_at_the_pages_month(running_year, facilitator):
    clerk = Browser(facilitator, lambda: None)
    month = clerk.open(reverse("admin:actionplans_progress_desk") + "?year=1403&as_of=1403-04-31")
    (link,) = (link for link in month.links if link.startswith(import_url()))
    (typed,) = clerk.open(link).tree.xpath("//input[@name='value-as_of']/@value")
    assert parse_any_day(typed) == parse_day("1403/04/31")


@pytest.mark.parametrize(
    ("activity", "names"), [("Survey", ("Old", "New")), ("Visit", ("مرداد", "شهریور"))], ids=["activity", "months"]
)
def test_one_of_the_months_sheets_is_chosen(send, activity, names):
    steps = send(Page([HEADS, ["Market", activity, 10]], names[0]), Page([HEADS, SURVEY], names[1]))
    assert figures(settle(steps, progress_sheet="1")) == {1: 40}


def test_equal_titles_pair_by_dates(send):
    assert figures(send([DATED, ["Market", "Visit", 20, *AUTUMN], ["Market", "Visit", 80, *SPRING]])) == {2: 80, 3: 20}


def test_last_years_dates_pair_too(send):
    steps = send([DATED, ["Market", "Visit", 20, "1402/07/01", "1402/09/30"]])
    assert figures(settle(steps, progress_year="1403")) == {3: 20}


def test_row_numbers_pair_nothing(send):
    steps = send([[*HEADS, "ردیف فعالیت"], ["Market", "Visit", 20, 2], ["Market", "Visit", 80, 3]])
    assert len(steps.checked.unknown) == 2


@pytest.mark.parametrize(("meaning", "percent"), [("fractions", 50), ("percentages", 0.5)])
def test_figure_below_one_is_asked_about(send, meaning, percent):
    steps = send([DATED, SURVEY, ["Market", "Visit", 0.5, *SPRING]])
    assert figures(settle(steps, small_progress=meaning)) == {1: 40, 2: percent}


def test_independent_questions_share_a_page(send):
    steps = send([[*HEADS, "Year"], ["Market", "Visit", 20, 1402]])
    assert subjects(steps) == {"progress_year", "word"}
