"""Sheets that come back twice or late, and an import that is both returned and undone."""

import datetime as dt
from decimal import Decimal

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.models import ActionPlan, Activity, Indicator, IndicatorReading, MonthLock, ProgressEntry, Verification
from filing.models import ImportBatch
from spreadsheets.reading.sheets import SKIP
from tests.actionplans import build_plans
from tests.actionplans.lead_files import HEAD_ROW, as_file, build_year, collect, download, file_lines, filled
from tests.actionplans.progress_files import answer, boxes, confirm, import_url, press_import, real_falls, undo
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
    confirm(page, real_falls(page) | {boxes(page, "fall_reason")[0]: "Recounted"})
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


def test_renamed_namesakes_are_asked_about(clerk, plan, survey):
    fair = plan.activities.get(number=2)
    plan.activities.update(title="Workshop", title_en="Workshop")
    plan.indicators.update(title="Guests", title_en="Guests", measure="")
    clerk.sign_in()
    book = download(clerk.client, plan.lead)
    book.worksheets[0].cell(HEAD_ROW + 2, 8, 70)
    book.worksheets[1].cell(HEAD_ROW + 2, 9, 33)
    Activity.objects.filter(pk=fair.pk).update(title="Dezful workshop", title_en="Dezful workshop")
    Indicator.objects.filter(number=2).update(title="Dezful guests", title_en="Dezful guests")
    page = collect(clerk, as_file(book, "Union.xlsx"))
    answers = {
        option.getparent().get("name"): option.get("value")
        for option in page.tree.xpath("//select/option[contains(., 'Dezful')]")
    }
    assert len(answers) == 2
    confirm(answer(page, answers))
    assert ProgressEntry.objects.get().activity == fair
    assert IndicatorReading.objects.get().indicator.number == 2


def send_early(clerk, plan):
    """Upload the sheet that ``send`` uploads, two days before the month ends."""
    file = filled(clerk, plan.lead, Survey=[40, "Asked"], Buyers=[12, "Counted"])
    return clerk.post(f"{import_url()}?month=6", {"file": [file], "value-as_of": "1403-06-29"})


def test_removed_texts_are_not_offered_later_in_the_month(send, clerk, plan):
    page = send_early(clerk, plan)
    confirm(page, {boxes(page, "narrative")[0]: "", boxes(page, "note")[0]: ""})
    assert "The file has nothing new to import" in send().text


def test_unchanged_sheet_adds_nothing_later_in_the_month(send, clerk, plan):
    confirm(send_early(clerk, plan))
    assert boxes(send(), "tick") == []


def test_last_months_figure_is_a_new_report(send, survey):
    build.entry(survey, 40, as_of=MORDAD)
    confirm(send())
    assert survey.entries.count() == 2


def test_activity_that_the_supervisor_cut_stays_on_the_sheet(clerk, plan, survey, supervisor):
    entry = build.entry(survey, 100, as_of=MORDAD)
    services.verify_entry(entry=entry, by=supervisor, percent=Decimal(80), reason="One part is missing")
    clerk.sign_in()
    row = download(clerk.client, plan.lead).worksheets[0][HEAD_ROW + 1]
    assert (row[4].value, row[6].value) == ("Survey", 80)


@pytest.mark.parametrize("title", ["1. Market", "برنامه ۲: توسعه بازار", "طرح 2"])
def test_numbered_plan_title_needs_no_question(send, plan, title):
    ActionPlan.objects.filter(pk=plan.pk).update(title=title, title_en=title)
    confirm(send())
    assert count("all") == [1, 1]


def test_edit_stays_when_an_equal_file_is_left_out(clerk, plan):
    files = [filled(clerk, plan.lead, name=name, Survey=[40, "Ring 0916"]) for name in ("a.xlsx", "b.xlsx")]
    page = collect(clerk, *files)
    page = press_import(page, {boxes(page, "narrative")[0]: "Ring us", boxes(page, "without")[0]: "on"})
    assert page.tree.xpath("//textarea/text()") == ["Ring us"]


def test_leaving_out_the_only_file_is_no_import(clerk, plan):
    page = collect(clerk, filled(clerk, plan.lead, month=5, Survey=[40]))
    page = press_import(page, {boxes(page, "month")[0]: SKIP})
    assert "No rows are selected" in page.text
