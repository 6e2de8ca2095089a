"""Which rows and sheets of a file are plans, and that a summary row is not counted beside its own steps."""

import pytest

from actionplans.models import ActionPlan
from tests.spreadsheets.importers import TVTO, Wizard, pledges
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import WRITERS, Page, as_xlsx

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
TITLES = ["Market", "Catalogue", "Design", "Print", "Fair", "Training", "Sales"]
STEPS = [("Market", "Design"), ("Market", "Print"), ("Market", "Fair"), ("Training", "Sales")]


def titles(wizard):
    return [row[:2] for row in wizard.accept()]


def test_numbers_and_levels_show_summaries(desk, case):
    for head, marks in (
        ("ردیف", "1 1-1 1-1-1 1-1-2 1-2 2 2-1"),
        ("ردیف", "۱ ۲-۱ ۱-۲-۱ ۲-۲-۱ ۳-۱ ۲ ۱-۲"),
        ("WBS", "1.0 1.1 1.1.1 1.1.2 1.10 2.0 2.1"),
        ("بند", "1 1-1 1-1-1 1-1-2 1-2 2 2-1"),
        ("Outline Level", "1 2 3 3 2 1 2"),
    ):
        with case(marks=marks):
            assert (
                titles(Wizard(desk, "plans", [[head, "Activity"], *zip(marks.split(), TITLES, strict=True)])) == STEPS
            )


def test_project_row_is_no_plan(desk):
    rows = zip([0, 1, 2, 3, 3, 2, 1, 2], ["Programme", *TITLES], strict=True)
    assert titles(Wizard(desk, "plans", [["سطح", "Activity"], *rows])) == STEPS


def test_numbered_titles_show_summaries(desk):
    wizard = Wizard(desk, "plans", [["Plan", "Activity"], ["Market", "1. Catalogue"], ["", "1.1 Design"]])
    assert "Row 2: This row sums up" in wizard.text()
    assert titles(wizard) == [("Market", "1.1 Design")]


def test_priorities_are_no_outline(desk):
    rows = [["Plan", "Activity", "Level"], ["Market", "Design", 1], ["Market", "Print", 3]]
    assert titles(Wizard(desk, "plans", rows)) == STEPS[:2]


def test_row_groups_are_asked_about(desk, case):
    page = Page([["Plan", "Activity"], *(["Market", title] for title in TITLES[1:5])], grouped=[3, 4])
    for ending, write in WRITERS.items():
        with case(ending=ending):
            assert titles(Wizard(desk, "plans", write(page), f"plans.{ending}").choose("summaries")) == STEPS[:3]
    assert len(Wizard(desk, "plans", page).choose("plain").accept()) == 4


def test_steps_inherit_from_their_summary(desk):
    rows = [
        ["No", "Activity", "Weight", "Finish", "Budget (million rials)", "Funder"],
        ["1", "Market", 100, None, 90, TVTO],
        ["1-1", "Catalogue", 40, "1404/06/31", 30, TVTO],
        ["1-1-1", "Design", 75, "1404/03/31"],
        ["1-1-2", "Print", 25],
        ["1-2", "Fair", 60, "1404/09/30", 60, TVTO],
    ]
    stored = Wizard(desk, "plans", rows).choose("plan").accept()
    assert [(row[2], row[4]) for row in stored] == [(30, "1404/03/31"), (10, "1404/06/31"), (60, "1404/09/30")]
    assert pledges() == [90_000_000]


def test_single_root_is_asked_about(desk, case):
    for head, marks in (("WBS", "1 1.1 1.1.1 1.1.1.1 1.1.1.2 1.1.2 1.2 1.2.1"), ("Outline Level", "1 2 3 4 4 3 2 3")):
        rows = [[head, "Task Name"], *zip(marks.split(), ["Programme", *TITLES], strict=True)]
        with case(head=head):
            assert titles(Wizard(desk, "plans", rows).choose("total")) == STEPS
    assert {plan for plan, _activity in titles(Wizard(desk, "plans", rows).choose("plan"))} == {"Programme"}


def test_root_above_one_level_is_a_plan(desk):
    assert titles(Wizard(desk, "plans", [["WBS", "Activities"], ["1", "Market"], ["1.1", "Design"]])) == STEPS[:1]


def test_each_titled_table_is_a_plan(desk):
    heads = ["Activity", "Finish"]
    rows = [["Our year"], ["Market"], heads, ["Design"], ["Print"], ["Fair"], [], ["Training"], [], heads, ["Sales"]]
    assert titles(Wizard(desk, "plans", rows)) == STEPS


def test_page_break_starts_no_plan(desk):
    heads = ["Plan", "Activity"]
    rows = [["Our year"], heads, ["Market", "Design"], [None, "Print"], heads, [None, "Fair"]]
    assert titles(Wizard(desk, "plans", rows)) == STEPS[:3]


def test_page_break_without_titles_starts_no_plan(desk):
    heads = ["Activity", "Finish"]
    wizard = Wizard(desk, "plans", [heads, ["Design"], ["Print"], heads, ["Fair"]])
    assert titles(wizard.press("answer", {"value-one_plan": "Market"})) == STEPS[:3]


def test_sheet_of_colleagues_is_asked_about(desk, case):
    plans = Page([["Plan", "Activity"], *STEPS])
    for heads, answers in (
        (["ردیف", "نام", "سمت"], ["omit"]),
        (["کد", "نام", "بخش"], ["omit"]),
        (["کد", "نام", "تاریخ شروع"], ["include", "omit"]),
    ):
        with case(heads=heads):
            wizard = Wizard(desk, "plans", as_xlsx(plans, Page([heads, [7, "Clerk", None]], "Staff")))
            assert len(wizard.questions) == len(answers)
            assert titles(wizard.choose(*answers)) == STEPS
            assert not ActionPlan.objects.filter(title="Clerk")


def test_colleagues_are_no_twin_of_bare_titles(desk):
    book = as_xlsx(Page([["Title"], ["Market"]], "Plans"), Page([["Name", "Job"], ["Clerk", "Post"]], "Staff"))
    Wizard(desk, "plans", book).choose("omit").accept()
    assert [plan.title for plan in ActionPlan.objects.filter(state="draft")] == ["Market"]


def test_skipping_every_sheet_imports_nothing(desk):
    book = as_xlsx(Page([["Title"], ["Market"]]), Page([["Name", "Job"], ["Clerk", "Post"]], "Staff"))
    wizard = Wizard(desk, "plans", book).choose("omit", "omit")
    assert wizard.form("write") is None
