"""The readings that come with the leads’ sheets."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans import services
from actionplans.models import Indicator, IndicatorReading, ProgressEntry
from tests.actionplans.lead_files import build_year, collect, filled
from tests.actionplans.progress_files import HEADS, answer, boxes, confirm, review_url, undo, undo_page
from tests.simulation.browser import Browser
from tests.spreadsheets.workbooks import Page, as_xlsx

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
WRITE = ("act", "write")


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def clerk(facilitator):
    return Browser(facilitator, lambda: None)


@pytest.fixture
def union(plan):
    return plan.lead


@pytest.fixture
def reviewer(supervisor):
    return Browser(supervisor, lambda: None)


@pytest.fixture
def batch(clerk, union):
    page = collect(clerk, filled(clerk, union, Survey=[40], Buyers=[12, "Call 09161234567"]))
    return confirm(page, {boxes(page, "note")[0]: "Counted"})


def readings():
    return list(IndicatorReading.objects.counting().not_replaced().values_list("value", "note"))


def test_edited_note_is_published(batch):
    assert readings() == [(12, "Counted")]


def test_removed_note_comes_back_unticked(clerk, union, batch):
    confirm(collect(clerk, filled(clerk, union, Fair=[20], Buyers=[12, "Call 09161234567"])))
    assert readings() == [(12, "Counted")]


def test_inherited_note_can_be_removed(clerk, union, batch):
    page = collect(clerk, filled(clerk, union, Buyers=[13]))
    confirm(page, {boxes(page, "note")[0]: ""})
    assert readings() == [(13, "")]


def test_note_without_a_value_is_asked(clerk, union):
    page = collect(clerk, filled(clerk, union, Buyers=[None, "About nine"]))
    confirm(page, {boxes(page, "figure")[0]: "9"})
    assert readings() == [(9, "About nine")]


def test_repeated_reading_is_skipped(clerk, union, batch):
    assert "This reading is already recorded" in collect(clerk, filled(clerk, union, Buyers=[12])).text


def test_returned_reading_stays_skipped(clerk, union, batch, supervisor):
    services.return_reading(reading=IndicatorReading.objects.get(), by=supervisor, reason="Unclear")
    assert boxes(collect(clerk, filled(clerk, union, Buyers=[12, "Counted"])), "tick") == []


def test_corrected_value_is_asked_about(clerk, union, batch):
    confirm(collect(clerk, filled(clerk, union, Buyers=[13])))
    assert "and then corrected" in collect(clerk, filled(clerk, union, Buyers=[12])).text


def test_value_far_from_target_is_asked(clerk, union):
    assert "far from the target" in collect(clerk, filled(clerk, union, Buyers=[6000])).text


def test_automatic_indicator_is_skipped(clerk, union):
    file = filled(clerk, union, Buyers=[12])
    Indicator.objects.update(measure="active_firms")
    assert "counted automatically" in collect(clerk, file).text


def test_namesakes_go_by_their_numbers(clerk, union):
    Indicator.objects.update(title="Buyers", measure="")
    confirm(collect(clerk, filled(clerk, union, Buyers=[12])))
    assert sorted(IndicatorReading.objects.values_list("indicator__number", flat=True)) == [1, 2]


@pytest.fixture
def plans_preview(clerk):
    """The file of plans, whose sheet of indicators has a target under “Value”."""
    activities = Page([[*HEADS, "Last reported (for reference)"], ["Market", "Survey", 40]], name="Activities")
    indicators = Page([["Indicator", "Value", "Year"], ["Buyers", 60, 1403]], name="Indicators")
    return collect(clerk, SimpleUploadedFile("plans.xlsx", as_xlsx(activities, indicators)))


def test_target_in_file_of_plans_is_no_reading(plans_preview):
    confirm(plans_preview)
    assert readings() == []


def test_matching_by_hand_makes_no_reading(plans_preview):
    page = answer(plans_preview.form(button=WRITE).submit({"act": "match"}), {"heading-1": "1"})
    page = answer(page, {"column-1-0": "indicator", "column-1-1": "value", "column-1-2": "shown_month"})
    confirm(page)
    assert "only from the second tab" in page.text
    assert readings() == []


def test_undo_covers_readings(clerk, batch):
    assert "Records: 2." in undo_page(clerk, batch).text
    undo(clerk, batch)
    assert readings() == []
    assert not IndicatorReading.objects.awaiting_correction().exists()


def test_verified_reading_prevents_undo(clerk, batch, supervisor):
    services.verify_reading(reading=IndicatorReading.objects.get(), by=supervisor)
    assert "The supervisor has verified" in undo_page(clerk, batch).text


def test_review_covers_readings(reviewer, batch):
    reviewer.open(review_url(batch)).form("reading").submit().accepted()
    assert IndicatorReading.objects.verified().count() == 1
    assert ProgressEntry.objects.verified().count() == 1


def test_unticked_reading_keeps_waiting(reviewer, batch):
    reviewer.open(review_url(batch)).form("reading").submit({"reading": None}).accepted()
    assert IndicatorReading.objects.waiting().count() == 1


def test_import_of_readings_alone_is_offered(clerk, union, reviewer):
    batch = confirm(collect(clerk, filled(clerk, union, Buyers=[12])))
    assert review_url(batch) in reviewer.open(reverse("admin:actionplans_verify_desk")).links


def test_return_covers_readings(reviewer, batch):
    url = reverse("admin:actionplans_import_return", args=[batch.pk])
    reviewer.open(url).form("reason").submit({"reason": "Wrong month"}).accepted()
    assert IndicatorReading.objects.awaiting_correction().count() == 1
    assert ProgressEntry.objects.awaiting_correction().count() == 1


def test_reading_links_to_its_import(reviewer, batch):
    page = reviewer.open(reverse("admin:actionplans_indicatorreading_change", args=batch.attached))
    assert reverse("admin:actionplans_import_return", args=[batch.pk]) in page.links
