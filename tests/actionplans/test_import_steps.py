"""The progress of an activity that takes several rows of a file."""

import pytest

from actionplans import services
from actionplans.importing.progress.importer import progress_importer
from actionplans.models import ProgressEntry
from spreadsheets.importing import wizard
from spreadsheets.importing.asked_column import answer_key
from spreadsheets.reading.skipped_rows import skip_key
from tests.actionplans import build_plans
from tests.actionplans.progress_files import answer, confirm, undo, upload
from tests.simulation.browser import Browser
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Plan", "Activity", "Start", "Progress", "Obstacle"]
STEP = "Is 40 the actual progress of the whole of “Survey”?"
SKIPPED = "This skipped row gives “Survey” different progress: 90."


@pytest.fixture(scope="module")
def running_year(shared):
    by, year = build.user(), build_plans.planning_year()
    plan = build.plan(year=year, title="Market", weight=100)
    for title in ("Survey", "Fair"):
        build.activity(plan, weight=50, title=title)
    build_plans.decide(year, (plan, "approve", {}), by=by)
    services.approve_year(year=year, by=by)
    services.start_year(year=year, by=by)
    year.refresh_from_db()
    return year


@pytest.fixture
def check(running_year):
    def run(page, skip="", whole=""):
        steps = Steps(None, progress_importer(running_year, None), as_xlsx(page), "a.xlsx")
        answers = steps.sent.answers
        answers.values = {"as_of": "1403/06/31", answer_key(page.rows[0]): "3", skip_key(page.name): skip}
        answers.values["row_steps_all"] = whole
        steps.sent.read(steps.importer, answers)
        return wizard.check(steps.importer, steps.sent)

    return run


def sheet(first, second, merged=("A2:A3", "B2:B3")):
    rows = [["Market", "Survey", "1403/02/01", first, "Rain"], [None, None, "1403/03/01", second, "Heat"]]
    return Page([HEADS, *rows, ["Market", "Fair", None, 50]], merged=merged)


def figures(checked):
    assert checked.is_good
    return [entry.percent for entry in checked.content.entries]


@pytest.mark.parametrize(
    ("page", "skip", "warnings"),
    [
        (sheet(40, None, ["B2:B3", "D2:D3"]), "", []),
        (sheet(40, None, ["B2:B3", "D2:D3"]), "2", []),
        (sheet(40, "۴۰ درصد"), "", []),
        (sheet(90, 40), "2", [f"Row 2: {SKIPPED}"]),
        (sheet(90, 40, ["B2:B3"]), "2", [f"Row 2: {SKIPPED}"]),
        (sheet(40, 90), "3", [f"Row 3: {SKIPPED}"]),
        (sheet(40, None), "3", []),
    ],
)
def test_activity_gets_one_figure(check, page, skip, warnings):
    checked = check(page, skip)
    assert figures(checked) == [40, 50]
    assert list(checked.warnings) == warnings


@pytest.mark.parametrize(
    "page",
    [sheet(40, None, ["B2:B3", "C2:C3"]), sheet(40, None), sheet(None, 40), sheet(40, 0, []), sheet(40, 0, ["A2:A3"])],
)
def test_possible_step_is_asked_about(check, page):
    (question,) = check(page).missing
    assert STEP in question.title
    assert figures(check(page, whole="whole")) == [40, 50]
    assert figures(check(page, whole="partial")) == [50]


@pytest.mark.parametrize(("first", "last"), [(100, 0), ("Done", "Begun")])
def test_refusal_lists_all_rows(check, first, last):
    page = sheet(first, None, ["B2:B5", "D2:D3"])
    page.rows[3:] = [[None, None, "1403/04/01"], [None, None, None, last]]
    problems = check(page).problems

    assert [problem[1] for problem in problems] == [2, 3, 4, 5]
    for problem, figure in zip(problems, (first, first, "—", last), strict=True):
        assert f"(this row: {figure}). Enter one figure" in problem[3]


@pytest.mark.parametrize(
    ("merged", "titles"), [(["B2:B3"], [f"Row 2: {STEP}"]), ([], [f"Row 2: {STEP}"]), (["B2:B3", "D2:D3"], [])]
)
def test_blank_actual_row_is_asked_about(check, merged, titles):
    rows = [[*HEADS[:4], "Tasca"], ["Market", "Survey", None, 40, "Planned"], [None, None, None, None, "Actual"]]
    assert [question.title for question in check(Page(rows, merged=merged)).missing] == titles


def test_figure_of_two_activities_is_refused(check):
    assert [problem[1] for problem in check(sheet(40, None, ["B2:B3", "D2:D4"])).problems] == [4]


def test_texts_of_steps_are_joined(check):
    assert check(sheet(40, 40)).content.entries[0].obstacle == "Rain\nHeat"


def test_next_years_step_is_ignored(check):
    page = sheet(40, 0)
    page.rows[2][2] = "1404/03/01"
    assert figures(check(page)) == [40, 50]


def test_next_plan_is_no_step(check):
    page = sheet(40, None, [])
    page.rows[2][0] = "Brand"
    assert figures(check(page)) == [40, 50]


def test_skipped_figure_below_a_subheading(check):
    rows = [HEADS, ["Market"], [None, "Survey", None, 90], [None, None, None, 40]]
    assert list(check(Page(rows, merged=["A2:E2", "B3:B4"]), "3").warnings) == [f"Row 3: {SKIPPED}"]


def test_planned_row_can_be_skipped(running_year, facilitator):
    clerk = Browser(facilitator, lambda: None)
    page = upload(clerk, as_xlsx(sheet(90, 40))).form(button=("act", "match")).submit({"act": "match"})
    batch = confirm(answer(page, {"skip-0": "۲"}))
    assert sorted(entry.percent for entry in ProgressEntry.objects.counting()) == [40, 50]

    undo(clerk, batch)
    assert not ProgressEntry.objects.counting().exists()


def test_next_sheet_is_no_step(running_year):
    pages = Page([HEADS, ["Market", "Survey", None, 40]], "A"), Page([HEADS, ["Market", None, None, 70]], "B")
    steps = Steps(None, progress_importer(running_year, None), as_xlsx(*pages), "a.xlsx")
    steps.sent.answers.values = {"as_of": "1403/06/31", answer_key(HEADS): "3"}
    steps.sent.read(steps.importer, steps.sent.answers)
    checked = wizard.check(steps.importer, steps.sent)

    assert figures(checked) == [40]
    assert list(checked.warnings) == []
