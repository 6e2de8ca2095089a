"""A lead's sheet that comes back changed, late, or for a second month."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.domain.progress.obstacles import ENDED
from actionplans.models import IndicatorReading, ProgressEntry
from actionplans.services import returns
from tests.actionplans.lead_files import HEAD_ROW, as_file, build_year, collect, download, fill
from tests.actionplans.progress_files import answer, boxes, confirm, import_url, press_import, tick_all, undo, upload
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
MORDAD, SHAHRIVAR = dt.date(2024, 8, 21), dt.date(2024, 9, 21)
LAST_REPORTED = {"Progress": 7, "Indicators": 8}  # the column on each tab
WORK, OBSTACLE = "Two meetings were held.", "No funds yet."


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def clerk(facilitator, desk):
    browser = Browser(facilitator, lambda: None)
    browser.sign_in()
    return browser


@pytest.fixture
def sheet(clerk, plan):
    return lambda month=6, **rows: fill(download(clerk.client, plan.lead, month), **rows)


def send(clerk, book, month=6):
    day = {5: "1403-05-31", 6: "1403-06-31"}[month]
    return clerk.post(f"{import_url()}?month={month}", {"file": as_file(book, "Union.xlsx"), "value-as_of": day})


def questions(page):
    """By the name of each list box that asks something before the preview, its options by label."""
    found = page.tree.xpath("//select[starts-with(@name, 'value-')]")
    return {box.name: {one.text: one.get("value") for one in box.xpath("option[@value!='']")} for box in found}


def choose(page, *labels):
    """Answer each question with its first option that has one of these words."""
    asked = questions(page)
    assert asked
    picks = {
        name: [options[text] for text in options if any(map(text.count, labels))] for name, options in asked.items()
    }
    return answer(page, {name: values[0] for name, values in picks.items()})


def month(page, choice):
    return dict.fromkeys(boxes(page, "month"), choice)


def month_choice(page):
    return page.tree.xpath("//select[starts-with(@name, 'edit-month')]/option[@value='own']/text()")


def reports(*fields, day=SHAHRIVAR):
    rows = ProgressEntry.objects.counting().not_replaced().filter(as_of=day).order_by("activity__number")
    return list(rows.values_list("percent", *fields))


def readings(*fields):
    rows = IndicatorReading.objects.counting().not_replaced().filter(as_of=SHAHRIVAR, is_automatic=False)
    return list(rows.values_list("value", *fields))


def add_column(page, head, *cells):
    column = page.max_column + 1
    for row, value in enumerate((head, *cells), HEAD_ROW):
        page.cell(row, column, value)


# A second place for figures ----------------------------------------------------------------------------------------
@pytest.mark.parametrize("head", ["پیشرفت شهریور", "درصد جدید", "Shahrivar"])
def test_added_column_is_asked_about(clerk, sheet, head):
    book = sheet(5, Survey=[30], Fair=[20], Buyers=[12])
    confirm(send(clerk, book, 5))
    add_column(book["Progress"], head, 55, 45)
    add_column(book["Indicators"], head, 19)
    asking = send(clerk, book)
    assert not asking.find_form(button=("act", "write"))
    preview = choose(asking, head)
    confirm(preview, month(preview, "collected"))
    assert (reports(), readings()) == ([(55,), (45,)], [(19,)])


def test_added_column_of_words_is_asked_about(clerk, sheet):
    book = sheet(Survey=[30])
    add_column(book["Progress"], "Progress in Mehr", "done")
    assert questions(send(clerk, book))


def test_hidden_column_of_figures_asks_nothing(clerk, sheet):
    book = sheet(Survey=[30])
    add_column(book["Progress"], "Helper", 55)
    book["Progress"].column_dimensions["M"].hidden = True
    assert not questions(send(clerk, book))


def test_added_remarks_ask_nothing(clerk, sheet):
    book = sheet(Survey=[30], Buyers=[12])
    add_column(book["Progress"], "ملاحظات", "با هماهنگی اتحادیه در ۲ نوبت", "۲ جلسه")
    add_column(book["Indicators"], "ملاحظات", "طبق فهرست حضور ۳ جلسه")
    confirm(send(clerk, book))
    assert (reports(), readings()) == ([(30,)], [(12,)])


@pytest.mark.parametrize(
    ("tab", "old", "new", "right"),
    [
        ("Progress", {"Survey": [30]}, {(2, 8): 45, (1, 8): ""}, ([(45,)], [])),
        ("Indicators", {"Buyers": [12]}, {(1, 9): 19}, ([], [(19,)])),
    ],
)
def test_copied_tab_is_asked_about(clerk, sheet, tab, old, new, right):
    book = sheet(**old)
    copy = book.copy_worksheet(book[tab])
    for (row, column), value in new.items():
        copy.cell(HEAD_ROW + row, column, value)
    confirm(choose(send(clerk, book), "Copy"))
    assert (reports(), readings()) == right


def test_empty_copy_asks_nothing(clerk, sheet):
    book = sheet()
    book.copy_worksheet(book["Progress"])
    book["Progress"].cell(HEAD_ROW + 1, 8, 30)
    confirm(send(clerk, book))
    assert reports() == [(30,)]


# Typed over “Last reported” ----------------------------------------------------------------------------------------
def type_over(book, tab, value):
    book[tab].cell(HEAD_ROW + 1, LAST_REPORTED[tab], value)


@pytest.mark.parametrize(
    ("choice", "right"), [("yes", ([(55,), (35,)], [(19,)])), ("no, ignore", ([(35,)], []))], ids=["yes", "no"]
)
def test_figures_typed_over_the_reference(clerk, sheet, choice, right):
    book = sheet(Fair=[35])
    type_over(book, "Progress", 55)
    type_over(book, "Indicators", 19)
    asking = send(clerk, book)
    assert "“Survey” has 55 under “Last reported (for reference)”" in asking.text
    confirm(choose(asking, choice))
    assert (reports(), readings()) == right


def test_typed_over_beside_last_months_figure(clerk, sheet):
    book = sheet(Survey=[30])
    type_over(book, "Progress", 55)
    confirm(choose(send(clerk, book), "yes"))
    assert reports() == [(55,)]


def test_typed_over_is_asked_again_after_an_undo(clerk, sheet):
    book = sheet()
    type_over(book, "Progress", 55)
    undo(clerk, confirm(choose(send(clerk, book), "yes")))
    assert questions(send(clerk, book))


def test_without_numbers_another_activitys_figure_is_no_reference(clerk, sheet, plan):
    build.entry(plan.activities.get(title="Fair"), 55, as_of=MORDAD)
    book = sheet()
    type_over(book, "Progress", 55)
    book["Progress"].delete_cols(4)
    assert len(questions(send(clerk, book))) == 1


def test_figure_typed_in_both_columns_asks_nothing(clerk, sheet):
    book = sheet(Survey=[55])
    type_over(book, "Progress", 55)
    assert not questions(send(clerk, book))


def test_offices_own_column_of_earlier_figures_asks_nothing(clerk):
    rows = [["Plan", "Activity", "Before", "Progress"], ["Market", "Survey", 25, 40]]
    matching = upload(clerk, rows, column="Progress").form(button=("act", "match")).submit({"act": "match"})
    confirm(answer(matching, {"column-0-2": "last_reported"}))
    assert reports() == [(40,)]


def test_old_reference_asks_nothing(clerk, sheet, plan, supervisor):
    survey = plan.activities.get(title="Survey")
    entry = build.entry(survey, 30, as_of=MORDAD)
    services.verify_entry(entry=entry, by=supervisor, percent=25, reason="Seen")
    reading = build.reading(plan.indicators.get(title="Buyers"), 12.5, as_of=MORDAD)
    book = sheet(Fair=[35], Buyers=[14])
    build.entry(survey, 40, as_of=MORDAD)
    returns.withdraw_report(row=reading, reason="Mistyped", by=clerk.user)
    assert book["Progress"].cell(HEAD_ROW + 1, LAST_REPORTED["Progress"]).value == 25
    assert not questions(send(clerk, book))


@pytest.fixture
def cut(plan, supervisor):
    """The survey was reported at 60, and verified at 40."""
    entry = build.entry(plan.activities.get(title="Survey"), 60, as_of=MORDAD)
    services.verify_entry(entry=entry, by=supervisor, percent=40, reason="Seen")


def test_typed_over_with_an_earlier_figure(clerk, sheet, cut):
    book = sheet()
    type_over(book, "Progress", 60)
    asking = send(clerk, book)
    assert "has 60 under “Last reported (for reference)”, which no longer counts" in asking.text
    confirm(choose(asking, "yes"))
    assert reports() == [(60,)]


def test_todays_reference_asks_nothing(clerk, sheet, cut):
    assert not questions(send(clerk, sheet(Fair=[35])))


def test_higher_reference_beside_a_new_figure(clerk, sheet, cut):
    book = sheet(Survey=[70])
    type_over(book, "Progress", 60)
    assert not questions(send(clerk, book))


@pytest.mark.parametrize(
    ("direction", "typed", "is_asked"), [("up", 19, True), ("up", 9, False), ("down", 9, True), ("down", 19, False)]
)
def test_earlier_reading_is_asked_if_better(clerk, sheet, plan, direction, typed, is_asked):
    plan.indicators.filter(title="Buyers").update(direction=direction)
    for day, value in ((1, 9), (2, 19), (3, 12)):
        build.reading(plan.indicators.get(title="Buyers"), value, as_of=MORDAD.replace(day=day))
    book = sheet(Fair=[35])
    type_over(book, "Indicators", typed)
    assert bool(questions(send(clerk, book))) == is_asked


def test_reference_cells_have_a_prompt_and_no_protection(sheet):
    for page in sheet():
        cell = page.cell(HEAD_ROW + 1, LAST_REPORTED[page.title]).coordinate
        [prompt] = [rule.prompt for rule in page.data_validations.dataValidation if cell in rule]
        assert prompt.startswith("For reference only")
        assert not page.protection.sheet


# “None” ------------------------------------------------------------------------------------------------------------
@pytest.mark.parametrize(("cell", "is_kept"), [("ندارد", False), ("-", False), (None, True), (" \u200c", True)])
def test_only_an_empty_cell_inherits(clerk, sheet, cell, is_kept):
    confirm(send(clerk, sheet(Survey=[50, WORK, OBSTACLE], Buyers=[12, "From the list"])))
    confirm(send(clerk, sheet(Survey=[55, None, cell], Buyers=[13, cell])))
    assert reports("narrative", "obstacle") == [(55, WORK, OBSTACLE if is_kept else ENDED)]
    assert readings("note") == [(13, "From the list" if is_kept else "")]


def test_none_beside_the_same_figure_is_offered(clerk, sheet):
    confirm(send(clerk, sheet(Survey=[50, WORK, OBSTACLE], Buyers=[12, "From the list"])))
    preview = send(clerk, sheet(Survey=[50, None, "ندارد"], Buyers=[12, "ندارد"]))
    assert "The file says that there is none." in preview.text
    confirm(preview, tick_all(preview))
    assert (reports("narrative", "obstacle"), readings("note")) == ([(50, WORK, ENDED)], [(12, "")])


# A late sheet ------------------------------------------------------------------------------------------------------
def test_she_lands_on_the_month_that_she_recorded(clerk, sheet):
    preview = send(clerk, sheet(5, Survey=[30]))
    preview = answer(preview, month(preview, "own"))
    landed = press_import(preview).accepted()
    assert reports(day=MORDAD) == [(30,)]
    assert landed.url.endswith(reverse("admin:actionplans_progress_desk", query={"year": 1403, "as_of": "1403-05-31"}))


def test_closed_month_is_a_choice_that_leaves_the_file_out(clerk, sheet, plan):
    book = sheet(5, Survey=[30])
    services.lock_month(year=plan.year, month=5, by=clerk.user)
    preview = send(clerk, book)
    assert "which is closed" in month_choice(preview)[0]
    assert not answer(preview, month(preview, "own")).find_form(button=("act", "write"))


def test_late_sheet_among_others_is_left_out(clerk, sheet):
    preview = collect(clerk, as_file(sheet(5, Survey=[30]), "late.xlsx"), as_file(sheet(Fair=[20]), "now.xlsx"))
    assert "upload it on its own" in month_choice(preview)[0]
    confirm(answer(preview, month(preview, "own")))
    assert list(ProgressEntry.objects.values_list("as_of", "percent")) == [(SHAHRIVAR, 20)]


# The same sheet again ----------------------------------------------------------------------------------------------
def test_last_months_sheet_keeps_figure_and_obstacle(clerk, sheet):
    book = sheet(5, Survey=[30, WORK, OBSTACLE], Buyers=[12])
    confirm(send(clerk, book, 5))
    preview = send(clerk, book)
    assert f"an earlier report already says: “{WORK}”" in preview.text
    confirm(preview, month(preview, "collected"))
    assert (reports("narrative", "obstacle"), readings()) == ([(30, "", OBSTACLE)], [(12,)])


def test_ordinary_round_asks_nothing(clerk, sheet):
    confirm(send(clerk, sheet(5, Survey=[30, WORK, OBSTACLE], Fair=[20], Buyers=[12]), 5))
    returns.withdraw_report(row=ProgressEntry.objects.get(percent=20), reason="Too early", by=clerk.user)
    confirm(send(clerk, sheet(Survey=[30, WORK, OBSTACLE], Fair=[20], Buyers=[12])))
    assert reports("narrative", "obstacle") == [(30, WORK, OBSTACLE), (20, "", "")]


def test_withdrawn_figure_does_not_return_as_next_months(clerk, sheet):
    book = sheet(5, Survey=[30], Buyers=[12])
    confirm(send(clerk, book, 5))
    for row in (ProgressEntry.objects.get(), IndicatorReading.objects.get(is_automatic=False)):
        returns.withdraw_report(row=row, reason="Wrong plan", by=clerk.user)
    assert send(clerk, book).text.count("has been changed or removed since") == 2


def test_deleted_text_starts_empty_and_the_row_keeps_its_figure(clerk, sheet):
    first = send(clerk, sheet(Survey=[30, WORK, OBSTACLE], Buyers=[12, "Ask Mr Rad"]))
    confirm(first, dict.fromkeys([*boxes(first, "obstacle"), *boxes(first, "note")], ""))
    second = send(clerk, sheet(Survey=[35, WORK, OBSTACLE], Buyers=[13, "Ask Mr Rad"]))
    assert f"removed or changed before: “{OBSTACLE}”" in second.text
    confirm(second)
    assert (reports("narrative", "obstacle"), readings("note")) == ([(35, WORK, "")], [(13, "")])


def test_text_of_a_withdrawn_typed_report_starts_empty(clerk, sheet, plan):
    entry = build.entry(plan.activities.get(title="Survey"), 20, as_of=MORDAD, obstacle=OBSTACLE)
    returns.withdraw_report(row=entry, reason="Private", by=clerk.user)
    confirm(send(clerk, sheet(Survey=[30, None, OBSTACLE])))
    assert reports("obstacle") == [(30, "")]


def test_replaced_obstacle_does_not_return_next_month(clerk, sheet):
    book = sheet(5, Survey=[30, None, OBSTACLE])
    confirm(send(clerk, book, 5))
    confirm(send(clerk, sheet(5, Survey=[35, None, "-"]), 5))
    preview = send(clerk, fill(book, Survey=[40]))
    confirm(preview, month(preview, "collected"))
    assert reports("obstacle") == [(40, "")]


def test_unticked_row_is_offered_again(clerk, sheet):
    book = sheet(Survey=[30, WORK], Fair=[20])
    first = send(clerk, book)
    confirm(first, {boxes(first, "tick")[0]: ""})
    confirm(send(clerk, book))
    assert reports("narrative") == [(30, WORK), (20, "")]


def test_old_text_without_a_figure_holds_up_nothing(clerk, sheet, plan):
    build.entry(plan.activities.get(title="Survey"), 20, as_of=MORDAD, narrative=WORK)
    preview = send(clerk, sheet(5, Survey=[None, WORK], Fair=[20]))
    confirm(preview, month(preview, "collected"))
    assert reports() == [(20,)]
