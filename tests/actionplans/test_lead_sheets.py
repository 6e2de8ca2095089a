"""The workbook that a lead institution fills in."""

import datetime as dt

import pytest
from django.utils import translation

from actionplans.importing.progress import lead_sheets
from actionplans.importing.progress.lead_sheets import name_file
from actionplans.models import Activity
from council.models import Institution
from persian.jalali import format_day
from tests.actionplans.lead_files import HEAD_ROW, build_year, download, sheet_url
from tests.actionplans.progress_files import import_url
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
TIR = dt.date(2024, 7, 21)
SHAHRIVAR = dt.date(2024, 9, 21)


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


def rows(page):
    return [[cell for cell in row if cell is not None] for row in page.iter_rows(HEAD_ROW + 1, values_only=True)]


def test_sheet_lists_unfinished_activities(desk, plan):
    survey, fair = plan.activities.order_by("number")
    build.entry(survey, 30, as_of=TIR)
    build.entry(fair, 100, as_of=TIR)
    page = download(desk, plan.lead).active
    assert rows(page) == [["Shahrivar 1403", 1, "Market", 1, "Survey", format_day(survey.finish), 30]]


def test_second_tab_omits_automatic_indicators(desk, plan):
    book = download(desk, plan.lead)
    assert book.sheetnames == ["Progress", "Indicators"]
    assert rows(book["Indicators"]) == [["Shahrivar 1403", 1, "Market", 1, "Buyers", "firms", 60]]


def test_plans_without_a_lead(desk):
    book = download(desk, None)
    assert book.sheetnames == ["Progress"]
    assert [row[4] for row in rows(book.active)] == ["Logo"]


def test_each_tab_warns_of_publication(desk, plan):
    for page in download(desk, plan.lead):
        assert "will be published" in page["A2"].value


def test_persian_sheet_is_right_to_left(desk, plan):
    with translation.override("fa"):
        page = download(desk, plan.lead).active
    assert page.sheet_view.rightToLeft
    assert page.cell(HEAD_ROW + 1, 1).value == "شهریور ۱۴۰۳"


def test_file_is_named_for_lead_and_month(desk, plan):
    response = desk.get(sheet_url(plan.lead))
    response.getvalue()
    assert "Union 1403-06.xlsx" in response["Content-Disposition"]


def test_file_name_has_no_zwnj():
    assert name_file(Institution(name="اتحادیه نخل‌داران"), TIR) == "اتحادیه نخل داران 1403-04"


@pytest.mark.parametrize("month", [0, 12, 13])
def test_month_must_have_begun(desk, time_machine, month):
    time_machine.move_to(dt.datetime(2024, 10, 1, tzinfo=dt.UTC))
    assert desk.get(sheet_url(None, month)).status_code == 404


def test_import_starts_at_the_lists_month(desk):
    assert desk.get(import_url(), {"month": 4}).context["day_form"].initial == {"as_of": TIR}


def test_other_leads_plans_are_not_read(desk, plan, monkeypatch):
    for activity in Activity.objects.all():
        build.entry(activity, 30, as_of=SHAHRIVAR)
    dates = []
    monkeypatch.setattr(lead_sheets, "read_last_values", lambda date: dates.append(date) or {})

    download(desk, plan.lead)

    [date] = dates
    own = set(plan.activities.values_list("pk", flat=True))
    assert list(date.plans) == [plan.pk]
    assert set(date.activities) == own
    assert set(date.recorded) == own
    assert set(lead_sheets.read_last_figures(date)) == own
