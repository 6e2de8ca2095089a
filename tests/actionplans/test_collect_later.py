"""Sheets that come back twice or late, and an import that is both returned and undone."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans.models import Activity, IndicatorReading, MonthLock, ProgressEntry, Verification
from filing.models import ImportBatch
from tests.actionplans import build_plans
from tests.actionplans.lead_files import build_year, collect, file_lines, filled
from tests.actionplans.progress_files import answer, boxes, confirm, press_import, undo
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
DAY = dt.date(2024, 9, 21)
MORDAD = dt.date(2024, 8, 21)
MEHR = dt.date(2024, 10, 21)
WRITE = ("act", "write")


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def clerk(facilitator):
    return Browser(facilitator, lambda: None)


@pytest.fixture
def reviewer(supervisor):
    return Browser(supervisor, lambda: None)


@pytest.fixture
def survey(plan):
    return plan.activities.get(number=1)


@pytest.fixture
def send(clerk, plan):
    """Upload the union's sheet, with one report and one reading."""
    return lambda: collect(clerk, filled(clerk, plan.lead, Survey=[40, "Asked"], Buyers=[12, "Counted"]))


def count(state):
    """The numbers of reports and of readings in a state."""
    return [getattr(model.objects, state)().count() for model in (ProgressEntry, IndicatorReading)]


def return_page(reviewer, batch):
    return reviewer.get(reverse("admin:actionplans_import_return", args=[batch.pk]))


def test_double_click_imports_once(send):
    send().form(button=WRITE).submit({"act": "write"}, twice=True)
    assert count("all") == [1, 1]


def test_second_upload_has_nothing_new(send):
    confirm(send())
    page = send()
    assert file_lines(page) == [
        "Union.xlsx Union, 0 reports, 1 empty row (not reported), 2 rows not imported",
    ]
    assert page.find_form(button=WRITE) is None


def test_two_open_previews_import_once(send):
    first = send()
    confirm(send())
    press_import(first)
    assert count("all") == [1, 1]
    assert ImportBatch.objects.count() == 1


def test_typed_reason_is_not_asked_again(send, survey):
    build.entry(survey, 50, as_of=MORDAD)
    page = send()
    confirm(page, {boxes(page, "fall_reason")[0]: "Recounted"})
    assert boxes(send(), "tick") == []


def test_late_sheet_leaves_the_later_figure_current(send, survey):
    later = build.entry(survey, 60, as_of=MEHR)
    confirm(send())
    assert list(survey.entries.order_by("as_of").values_list("as_of", "percent")) == [(DAY, 40), (later.as_of, 60)]


def test_late_sheet_above_the_later_figure_needs_a_reason(send, survey):
    build.entry(survey, 30, as_of=MEHR)
    page = press_import(send())
    assert "Progress decreases from 40% to 30%" in page.text
    assert not survey.entries.filter(as_of=DAY).exists()


def test_month_closed_after_the_preview(send, plan, staff):
    page = send()
    MonthLock.objects.create(year=plan.year, month=6, by=staff)
    assert "is closed" in press_import(page).text
    assert count("all") == [0, 0]


def test_renamed_activity_is_asked_about(clerk, plan, survey):
    file = filled(clerk, plan.lead, Survey=[40])
    Activity.objects.filter(pk=survey.pk).update(title="Poll", title_en="Poll")
    page = collect(clerk, file)
    (box,) = page.tree.xpath(f"//select[option[@value='{survey.pk}'][contains(., 'Poll')]]/@name")
    confirm(answer(page, {box: str(survey.pk)}))
    assert survey.entries.get().percent == 40


def test_dropped_activity_is_listed_and_skipped(clerk, plan, facilitator):
    file = filled(clerk, plan.lead, Survey=[40], Fair=[20])
    only_fair = {"activities": [{"number": 2, "weight": "100"}]}
    build_plans.decide(plan.year, (plan, "amend", only_fair), day=MORDAD, by=facilitator)
    page = collect(clerk, file)
    assert "not in the version of the plan approved for this date" in page.text
    confirm(page)
    assert ProgressEntry.objects.get().activity.title == "Fair"


def test_stopped_plan_takes_neither_report_nor_reading(clerk, plan, facilitator):
    file = filled(clerk, plan.lead, Survey=[40], Buyers=[12])
    build_plans.decide(plan.year, (plan, "stop", {}), day=MORDAD, by=facilitator)
    page = collect(clerk, file)
    assert "2 rows not imported" in file_lines(page)[0]
    assert page.find_form(button=WRITE) is None


def test_undo_after_return(send, clerk, reviewer):
    batch = confirm(send())
    return_page(reviewer, batch).form("reason").submit({"reason": "Wrong month"}).accepted()
    undo(clerk, batch)
    assert count("awaiting_correction") == [0, 0]
    assert count("counting") == [0, 0]


def test_return_after_undo(send, clerk, reviewer):
    batch = confirm(send())
    form = return_page(reviewer, batch).form("reason")
    undo(clerk, batch)
    assert "already been returned or undone" in form.submit({"reason": "Wrong month"}).text
    assert not Verification.objects.filter(is_undo=False).exists()


def test_undone_sheet_can_be_imported_again(send, clerk):
    undo(clerk, confirm(send()))
    confirm(send())
    assert count("counting") == [1, 1]


def test_return_asks_about_a_replaced_reading(send, clerk, plan, reviewer):
    confirm(send())
    batch = confirm(collect(clerk, filled(clerk, plan.lead, Buyers=[13])))
    page = return_page(reviewer, batch)
    (restore,) = page.tree.xpath("//*[@name='earlier']/descendant-or-self::*/@value[contains(., 'restore')]")
    page.form("earlier").submit({"reason": "Typo", "earlier": restore}).accepted()
    assert IndicatorReading.objects.counting().get().value == 12
