"""The boxes in the preview of imported progress: texts, missing figures, decreases and second uploads."""

import datetime as dt

import pytest
from django.utils import translation

from actionplans import services
from actionplans.models import ProgressEntry
from tests.actionplans.lead_files import build_year, collect, filled
from tests.actionplans.progress_files import (
    answer,
    boxes,
    confirm,
    press_import,
    real_falls,
    tick_all,
)
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.private_numbers import numbers_allowed

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
DAY = dt.date(2024, 9, 21)
MORDAD = dt.date(2024, 8, 21)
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
def survey(plan):
    return plan.activities.get(number=1)


@pytest.fixture
def cleaned(clerk, union):
    """A report from whose text the clerk removed a phone number."""
    page = collect(clerk, filled(clerk, union, Survey=[40, "Call 09161234567"]))
    confirm(page, {boxes(page, "narrative")[0]: "Asked firms"})
    return ProgressEntry.objects.get()


def values(page):
    return {name: value for name, (value, *_rest) in page.form(button=WRITE).values.items()}


def test_edited_text_is_published(cleaned):
    assert cleaned.narrative == "Asked firms"


def test_every_text_is_above_import(clerk, union):
    page = collect(clerk, filled(clerk, union, Survey=[40, "A", "B", "C", "D"], Buyers=[12, "E"]))
    assert page.tree.xpath("//button[@value='write']/preceding::textarea/text()") == list("ABCDE")


def test_words_in_place_of_a_figure_can_be_edited(clerk, union):
    page = answer(collect(clerk, filled(clerk, union, Survey=["Half, call 09161234567"])), {"meaning-0": "50"})
    confirm(page, {boxes(page, "progress_word")[0]: "Half"})
    assert ProgressEntry.objects.values_list("percent", "progress_word").get() == (50, "Half")


def test_long_file_has_all_its_boxes(clerk, union, monkeypatch):
    monkeypatch.setattr("spreadsheets.importing.step_context.PREVIEWED", 1)
    page = collect(clerk, filled(clerk, union, Survey=[40, "A"], Fair=[20, "B"]))
    assert len(boxes(page, "narrative")) == 2


def test_form_too_large_to_send_is_refused(clerk, union, settings):
    settings.DATA_UPLOAD_MAX_NUMBER_FIELDS = 252
    page = collect(clerk, filled(clerk, union, Survey=[40, "A", "B"]))
    assert "Upload them in parts" in page.text


def test_months_question_counts_towards_that_limit(clerk, union, settings):
    settings.DATA_UPLOAD_MAX_NUMBER_FIELDS = 253
    assert collect(clerk, filled(clerk, union, Survey=[40, "A", "B"])).find_form(button=WRITE)
    assert "Upload them in parts" in collect(clerk, filled(clerk, union, month=5, Survey=[40, "A", "B"])).text


def test_enter_in_a_box_does_not_import(clerk, union):
    form = collect(clerk, filled(clerk, union, Survey=[40])).form(button=WRITE)
    assert form.buttons[0] == ("act", "answer")


def test_unticked_row_is_left_out(clerk, union):
    page = collect(clerk, filled(clerk, union, Survey=[40], Fair=[20]))
    confirm(page, {boxes(page, "tick")[0]: None})
    assert ProgressEntry.objects.get().percent == 20


def test_all_answers_go_with_one_click(clerk, union, survey):
    build.entry(survey, 50, as_of=MORDAD)
    page = collect(clerk, filled(clerk, union, month=5, Survey=[40], Fair=[None, "", "No money"]))
    answers = {"month": "collected", "fall_reason": "Recounted", "figure": "۱۵", "obstacle": "No budget"}
    confirm(page, real_falls(page) | {boxes(page, purpose)[0]: value for purpose, value in answers.items()})
    rows = ProgressEntry.objects.filter(as_of=DAY).order_by("pk").values_list("percent", "fall_reason", "obstacle")
    assert list(rows) == [(40, "Recounted", ""), (15, "", "No budget")]


def test_missing_figure_is_named_in_persian(clerk, union):
    with translation.override("fa"):
        page = collect(clerk, filled(clerk, union, Survey=[None, "Waiting"]))
    assert "پیشرفت ( درصد )" in page.text


def test_text_can_take_the_last_figure(clerk, union, survey):
    build.entry(survey, 30, as_of=MORDAD)
    page = collect(clerk, filled(clerk, union, Survey=[None, "Waiting"], Fair=[None, "Waiting"]))
    (same,) = boxes(page, "same")
    confirm(page, {same: "on", boxes(page, "tick")[1]: None})
    assert ProgressEntry.objects.get(as_of=DAY).percent == 30


@pytest.mark.parametrize(
    ("figure", "same", "error"),
    [("", None, "no figure"), ("140", None, "between 0 and 100"), ("40", "on", "not both"), ("10", None, "decreased")],
)
def test_refusal_keeps_what_was_typed(clerk, union, survey, figure, same, error):
    build.entry(survey, 30, as_of=MORDAD, verified=30)
    page = collect(clerk, filled(clerk, union, Survey=[None, "Call 09161234567"]))
    typed = {boxes(page, "figure")[0]: figure, boxes(page, "narrative")[0]: "Asked firms"}
    page = press_import(page, typed | {boxes(page, "same")[0]: same})
    assert error in " ".join(page.errors)
    assert typed.items() <= values(page).items()
    assert not ProgressEntry.objects.filter(as_of=DAY).exists()


def test_edits_survive_the_matching_page(clerk, union):
    page = collect(clerk, filled(clerk, union, Survey=[40, "Call 09161234567"], Fair=[20]))
    edits = {boxes(page, "narrative")[0]: "", boxes(page, "tick")[1]: None}
    confirm(answer(page.form(button=WRITE).submit(edits | {"act": "match"}), {}))
    assert ProgressEntry.objects.get().narrative == ""


def test_each_decrease_has_its_reason(clerk, union, plan):
    for activity in plan.activities.all():
        build.entry(activity, 50, as_of=MORDAD)
    page = collect(clerk, filled(clerk, union, Survey=[40], Fair=[20]))
    page = answer(page, real_falls(page))
    assert page.text.count("progress decreases without a reason") == 2
    first, second = boxes(page, "fall_reason")
    confirm(press_import(page, {first: "Recounted"}), {second: "Hall lost"})
    reasons = ProgressEntry.objects.filter(as_of=DAY).order_by("pk").values_list("fall_reason", flat=True)
    assert list(reasons) == ["Recounted", "Hall lost"]


def test_import_confirms_only_what_was_shown(clerk, union, survey):
    build.entry(survey, 30, as_of=MORDAD)
    page = collect(clerk, filled(clerk, union, Survey=[None, "Waiting"]))
    build.entry(survey, 35, as_of=MORDAD)
    page = press_import(page, {boxes(page, "same")[0]: "on"})
    assert "the preview has changed" in page.text
    assert not ProgressEntry.objects.filter(as_of=DAY).exists()


def test_removed_text_does_not_come_back(clerk, union, cleaned):
    page = collect(clerk, filled(clerk, union, Survey=[40, "Call 09161234567"], Fair=[20]))
    confirm(page)
    assert "This report is already recorded" in page.text
    assert cleaned.activity.entries.get() == cleaned


def test_nothing_ticked_can_be_put_right(clerk, union, cleaned):
    page = press_import(collect(clerk, filled(clerk, union, Survey=[40, "", "No budget"])))
    assert "No rows are selected." in page.text
    confirm(page, tick_all(page))
    assert ProgressEntry.objects.waiting().values_list("narrative", "obstacle").get() == ("Asked firms", "No budget")


def test_only_the_newest_report_is_compared(clerk, union, cleaned):
    confirm(collect(clerk, filled(clerk, union, Survey=[50])))
    page = collect(clerk, filled(clerk, union, Survey=[50, "Asked firms"]))
    assert page.find_form(button=WRITE) is None


def test_inherited_text_can_be_removed(clerk, union, cleaned):
    page = collect(clerk, filled(clerk, union, Survey=[50]))
    confirm(page, {boxes(page, "narrative")[0]: ""})
    assert ProgressEntry.objects.waiting().get().narrative == ""


def test_edited_text_loses_its_translation(clerk, union, survey):
    with numbers_allowed():
        build.entry(survey, 40, as_of=DAY, obstacle="تلفن", obstacle_en="Call 09161234567")
    page = collect(clerk, filled(clerk, union, Survey=[50]))
    confirm(page, {boxes(page, "obstacle")[0]: "بودجه"})
    assert ProgressEntry.objects.waiting().get().obstacle_en == ""


def test_returned_report_stays_skipped(clerk, union, cleaned, supervisor):
    services.return_entry(entry=cleaned, by=supervisor, reason="Unclear")
    page = collect(clerk, filled(clerk, union, Survey=[40, "Asked firms"]))
    assert "The supervisor returned this report" in page.text
    assert boxes(page, "tick") == []


def test_answered_text_is_not_asked_again(clerk, union, cleaned):
    assert boxes(collect(clerk, filled(clerk, union, Survey=[None, "Asked firms"])), "tick") == []
