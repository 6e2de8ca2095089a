"""Importing the sheets of several leads together: their files and their months."""

import datetime as dt

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import translation

from actionplans.models import IndicatorReading, ProgressEntry
from council.models import Institution
from filing.models import ImportBatch
from tests.actionplans.lead_files import HEAD_ROW, as_file, build_year, collect, download, file_lines, fill, filled
from tests.actionplans.progress_files import (
    HEADS,
    answer,
    boxes,
    confirm,
    press_import,
)
from tests.simulation.browser import Browser
from tests.spreadsheets.sheets import xlsx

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
def college():
    return Institution.objects.get(key="college")


def reported():
    return list(ProgressEntry.objects.counting().order_by("pk").values_list("activity__title", "percent"))


def test_several_sheets_are_one_import(clerk, union, college):
    page = collect(clerk, filled(clerk, union, Survey=[40], Buyers=[12]), filled(clerk, college, Course=[70]))
    done = press_import(page).accepted()
    assert reported() == [("Survey", 40), ("Course", 70)]
    assert IndicatorReading.objects.values_list("value", "as_of").get() == (12, DAY)
    assert ImportBatch.objects.get().file_name == "Union.xlsx and 1 more file"
    assert done.url == reverse("admin:actionplans_progress_desk") + "?year=1403&as_of=1403-06-31"


def test_each_file_has_a_line(clerk, union):
    page = collect(clerk, filled(clerk, union, Survey=[40], Buyers=[12]), filled(clerk, None))
    assert file_lines(page) == [
        "Union.xlsx Union, 1 report, 1 reading, 1 empty row (not reported)",
        "Nobody.xlsx No lead institution, 0 reports, 1 empty row (not reported)",
    ]


def test_own_instruction_is_not_listed(clerk, union):
    with translation.override("fa"):
        file = filled(clerk, union, Survey=[40])
    assert "Not imported" not in collect(clerk, file).text


def test_a_leads_own_note_is_listed(clerk, union, desk):
    book = fill(download(desk, union), Survey=[40])
    book.active["A3"] = "These are estimates"
    assert "Row 3: A title or note." in collect(clerk, as_file(book, "a.xlsx")).text


def test_sorted_and_shortened_sheet(clerk, union, desk):
    book = fill(download(desk, union), Survey=[40], Fair=[20])
    page = book.active
    page.move_range(f"A{HEAD_ROW + 1}:L{HEAD_ROW + 1}", rows=2)
    page.delete_cols(6, 2)
    book.remove(book["Indicators"])
    confirm(collect(clerk, as_file(book, "a.xlsx")))
    assert reported() == [("Fair", 20), ("Survey", 40)]


@pytest.mark.parametrize(
    ("content", "why"),
    [(b"PK\x03\x04 cut short", "damaged"), (b"", "No table"), (xlsx([["City"], ["Ahvaz"]]), "do not match")],
    ids=["damaged", "empty", "unrelated"],
)
def test_unreadable_file_is_left_out(clerk, union, content, why):
    page = collect(clerk, SimpleUploadedFile("bad.xlsx", content), filled(clerk, union, Survey=[40]))
    assert why in file_lines(page)[0]
    assert confirm(page).file_name == "Union.xlsx"


def test_only_unreadable_files(clerk):
    page = collect(clerk, SimpleUploadedFile("a.pdf", b"%PDF"), SimpleUploadedFile("b.pdf", b"%PDF"))
    assert page.status == 422
    assert "b.pdf: Upload a spreadsheet" in page.text


def test_too_many_files(clerk):
    page = collect(clerk, *(SimpleUploadedFile("a.csv", b"a") for _number in range(101)))
    assert "at most 100 files" in page.text


def test_too_many_rows_in_all(clerk):
    content = xlsx([HEADS, *[["Market", "Survey", 40]] * 1001])
    page = collect(clerk, *(SimpleUploadedFile(name, content) for name in ("a.xlsx", "b.xlsx")))
    assert "at most 2000 rows in all" in page.text


def test_going_on_without_a_bad_file(clerk, union, college):
    page = collect(clerk, filled(clerk, union, Survey=[140]), filled(clerk, college, Course=[70]))
    assert "Has errors" in file_lines(page)[0]
    confirm(page.form(button=("act", "update")).submit({"act": "update", boxes(page, "without")[0]: "on"}))
    assert reported() == [("Course", 70)]


def test_file_is_left_out_while_importing(clerk, union, college):
    page = collect(clerk, filled(clerk, union, Survey=[40]), filled(clerk, college, Course=[70]))
    confirm(page, {boxes(page, "without")[1]: "on"})
    assert reported() == [("Survey", 40)]


def test_file_that_comes_back_is_shown_first(clerk, union, college):
    page = collect(clerk, filled(clerk, union, Survey=[40]), filled(clerk, college, Course=[70]))
    box = boxes(page, "without")[1]
    page = press_import(answer(page, {box: "on"}), {box: None})
    assert "the preview has changed" in page.text
    assert reported() == []


def test_leaving_out_every_file(clerk, union, college):
    page = collect(clerk, filled(clerk, union, Survey=[40]), filled(clerk, college, Course=[70]))
    page = press_import(page, dict.fromkeys(boxes(page, "without"), "on"))
    assert "Keep at least one file." in page.text
    assert reported() == []


@pytest.mark.parametrize("rows", [{"Survey": [50]}, {"Survey": [40, "Asked"]}, {"Buyers": [13]}])
def test_files_that_disagree_are_refused(clerk, union, rows):
    first = filled(clerk, union, name="first.xlsx", Survey=[40], Buyers=[12])
    page = collect(clerk, first, filled(clerk, union, name="second.xlsx", **rows))
    assert "reported differently in “first.xlsx”" in page.text
    assert "reported differently in “second.xlsx”" in page.text
    assert page.find_form(button=WRITE) is None


def test_same_file_twice_counts_once(clerk, union):
    page = collect(clerk, filled(clerk, union, Survey=[40]), filled(clerk, union, Survey=[40]))
    assert file_lines(page)[1].startswith("Union.xlsx (2) Union, 0 reports")
    assert len(confirm(page).created) == 1


@pytest.mark.parametrize(("choice", "expected"), [("collected", [DAY, DAY]), ("skip", [DAY])])
def test_old_sheet_is_asked_about(clerk, union, college, choice, expected):
    page = collect(clerk, filled(clerk, union, Survey=[40]), filled(clerk, college, month=5, Course=[70]))
    assert page.tree.xpath("//select[starts-with(@name, 'edit-month')]/option/@value") == [
        "",
        "collected",
        "own",
        "skip",
    ]
    confirm(page, {boxes(page, "month")[0]: choice})
    assert list(ProgressEntry.objects.values_list("as_of", flat=True)) == expected


def test_month_question_has_no_default(clerk, union):
    page = press_import(collect(clerk, filled(clerk, union, month=5, Survey=[40])))
    assert "Answer the open questions" in page.text
    assert reported() == []


def test_common_month_is_offered(clerk, union, college):
    page = collect(clerk, filled(clerk, union, month=5, Survey=[40]), filled(clerk, college, month=5, Course=[70]))
    page = press_import(page, {boxes(page, "month")[0]: "own"})
    assert reported() == []
    confirm(page)
    assert list(ProgressEntry.objects.values_list("as_of", flat=True)) == [MORDAD, MORDAD]


def test_last_years_sheet_is_asked_about(clerk, union, desk):
    book = fill(download(desk, union), Survey=[40])
    book.active.cell(HEAD_ROW + 1, 1, "Shahrivar 1402")
    assert len(boxes(collect(clerk, as_file(book, "a.xlsx")), "month")) == 1


def test_title_names_the_month_without_its_column(clerk, union, desk):
    book = fill(download(desk, union, month=5), Survey=[40])
    book.remove(book["Indicators"])
    for row in range(HEAD_ROW, HEAD_ROW + 3):
        book.active.cell(row, 1).value = None
    assert len(boxes(collect(clerk, as_file(book, "a.xlsx")), "month")) == 1


def test_offices_own_file_joins_the_sheets(clerk, union):
    own = SimpleUploadedFile("own.xlsx", xlsx([["Progress to the end of Mordad"], HEADS, ["Skills", "Course", 70]]))
    page = collect(clerk, filled(clerk, union, Survey=[40]), own)
    page = answer(page, {page.tree.xpath("//select[starts-with(@name, 'value-file_column')]/@name")[0]: "2"})
    confirm(page, {boxes(page, "month")[0]: "collected"})
    assert reported() == [("Survey", 40), ("Course", 70)]


def test_rows_titled_total_are_imported(clerk, union, plan):
    plan.activities.filter(title="Fair").update(title="Total")
    plan.indicators.filter(title="Members").update(title="Grand total", measure="")
    confirm(collect(clerk, filled(clerk, union, **{"Total": [20], "Grand total": [12]})))
    assert ProgressEntry.objects.get().activity.title == "Total"
    assert IndicatorReading.objects.get().indicator.title == "Grand total"


def test_added_total_is_skipped(clerk, union):
    clerk.sign_in()
    book = fill(download(clerk.client, union), Survey=[40], Fair=[20])
    book.active.append([None, None, None, None, "Total", None, None, 60])
    page = collect(clerk, as_file(book, "Union.xlsx"))
    assert "This row is a total or subtotal." in page.tree.text_content()
    confirm(page)
    assert ProgressEntry.objects.count() == 2
