"""A file of plans may repeat or restate a budget, which counts once."""

import pytest

from actionplans.importing.drafting import plans_importer
from tests.spreadsheets.importers import pledges
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
MONEY = ["بودجه (میلیون ریال)", "Funder"]
KPI = ["KPI", "مقدار هدف", "واحد سنجش"]
VISITS = ["Visits", 60, "people"]
SALES = ["Sales", 5, "orders"]
ACTIVITIES = [["Plan", "Activity", *MONEY], ["Fair", "Stand", 120, "Bank"], ["Fair", "Travel", 80, "Bank"]]
MEASURED = [["Plan", *KPI, *MONEY, "For what", "In cash or in kind"], ["Fair", *VISITS, 200, "Bank"]]
BOTH = [["Plan", "Activity", *KPI, *MONEY, "Period"], ["Fair", "Stand", *VISITS, 200, "Bank"]]
PLANS = ["Plan", "Objective", *MONEY, "For what"]
# The sheets; the millions that are imported; the row that is skipped.
REPEATS = {
    "restated beside an indicator": ([ACTIVITIES, MEASURED], [120, 80], 2),
    "indicators first": ([MEASURED, ACTIVITIES], [120, 80], 2),
    "restated inexactly": ([ACTIVITIES, [MEASURED[0], ["Fair", *VISITS, 250, "Park"]]], [120, 80], 2),
    "for each indicator": ([[*MEASURED, ["Fair", *SALES, 200, "Bank"]]], [200], 3),
    "below an activity": ([[*BOTH, [None, None, *SALES, 200, "Bank"]]], [200], 3),
    "activity listed again": ([[*BOTH, ["Fair", "Stand", *SALES, 200, "Bank"]]], [200], 3),
    "listed again without dates": ([[BOTH[0], [*BOTH[1], "مهر"], ["Fair", "Stand", *SALES, 200, "Bank"]]], [200], 3),
    "sheet of plans": ([[PLANS, ["Fair", "Sell", 200, "Bank"]], ACTIVITIES], [120, 80], 2),
    "plan's own row": ([[ACTIVITIES[0], ["Fair", None, 200, "Bank"], *ACTIVITIES[1:]]], [120, 80], 2),
    "sheet of funders": (
        [
            [PLANS, ["Fair", "Sell", 200, "Bank"]],
            [["Plan", "Pledged (million rials)", "Institution"], ["Fair", 120, "Bank"], ["Fair", 80, "Park"]],
        ],
        [120, 80],
        2,
    ),
}
FURTHER_MONEY = {
    "other funder": [*MEASURED, ["Fair", *SALES, 200, "Park"]],
    "other purpose": [*MEASURED, ["Fair", *SALES, 200, "Bank", "Travel"]],
    "in kind": [*MEASURED, ["Fair", *SALES, 200, "Bank", None, "in kind"]],
    "other plan": [*MEASURED, ["Course", *SALES, 200, "Bank"]],
    "other activity": [*BOTH, ["Fair", "Travel", *SALES, 200, "Bank"]],
    "other dates": [*BOTH, ["Fair", "Stand", *SALES, 200, "Bank", "مهر"]],
}


@pytest.fixture
def load(staff):
    year = build.year(1404, state="planning")
    build.institution(name="Bank")
    build.institution(name="Park")

    def write(*sheets, answer=None):
        pages = [Page(rows, f"Sheet{number}") for number, rows in enumerate(sheets, 1)]
        steps = Steps(staff, plans_importer(year, staff), as_xlsx(*pages), "plans.xlsx")
        if answer:
            steps.choose(answer)
        steps.write()
        return steps

    return write


def millions():
    return [rials // 10**6 for rials in pledges()]


@pytest.mark.parametrize(("sheets", "amounts", "row"), REPEATS.values(), ids=REPEATS)
def test_repeat_is_skipped_and_named(load, sheets, amounts, row):
    steps = load(*sheets)
    assert millions() == amounts
    assert f"Row {row}: Another row already gives this plan’s budget" in " ".join(steps.items("skipped"))


@pytest.mark.parametrize("rows", FURTHER_MONEY.values(), ids=FURTHER_MONEY)
def test_further_money_is_added(load, rows):
    load(rows)
    assert millions() == [200, 200]


@pytest.mark.parametrize("money", [[50, "Bank"], [200, "Park"], [200, "Bank", "Prizes"]])
def test_doubtful_total_gets_a_warning(load, money):
    steps = load([PLANS, ["Fair", "Sell", *money]], ACTIVITIES)
    assert sum(millions()) == 200 + money[0]
    assert "Row 2: Other rows also give this plan a budget." in " ".join(steps.items("warnings"))


def test_recurring_project_gets_a_warning(load):
    steps = load([["Project", "Period", *MONEY], ["Fair", "تیر", 200, "Bank"], ["Fair", "مهر", 200, "Bank"]])
    assert millions() == [200, 200]
    assert "Row 3: Other rows also give this plan a budget." in " ".join(steps.items("warnings"))


@pytest.mark.parametrize("purposes", [(None, None), ("Rent", "Tickets")])
def test_second_file_restates_the_budget(load, purposes):
    load([[*row, purpose] for row, purpose in zip(ACTIVITIES, ("For what", *purposes), strict=True)])
    load(MEASURED, answer="replace")
    assert sum(millions()) == 200


def test_second_file_itemises_the_budget(load):
    load(MEASURED)
    steps = load(
        [[*row, purpose] for row, purpose in zip(ACTIVITIES, ("For what", "Rent", "Tickets"), strict=True)],
        answer="replace",
    )
    assert millions() == [200]
    assert "The draft keeps its budget lines." in " ".join(steps.items("warnings"))
    assert "Rows 2, 3: The draft already has a budget" in " ".join(steps.items("skipped"))


def test_second_file_splits_a_line(load):
    load(MEASURED)
    load(ACTIVITIES, answer="replace")
    assert millions() == [120, 80]


def test_remaining_lines_get_a_warning(load):
    load(ACTIVITIES)
    steps = load([PLANS, ["Fair", "Sell", 50, "Park"]], answer="replace")
    assert millions() == [120, 80, 50]
    assert "The draft also keeps its budget lines" in " ".join(steps.items("warnings"))


@pytest.mark.parametrize(
    ("sheets", "total"),
    [
        ([MEASURED, [["Plan", "Pledged (million rials)", "Institution"], ["Fair", 50, "Park"]]], 250),
        ([[ACTIVITIES[0], ["Fair", None, 250, "Bank"], *ACTIVITIES[1:]]], 450),
        ([[["Project", "Period", *MONEY], ["Fair", month, 200, "Bank"]] for month in ("تیر", "مهر")], 400),
        ([ACTIVITIES, [ACTIVITIES[0], ["Fair", "Prizes", 80, "Bank"]]], 280),
    ],
    ids=["further funder", "own row differs", "sheet for each half year", "equal activity on another sheet"],
)
def test_doubtful_amount_is_added(load, sheets, total):
    steps = load(*sheets)
    assert sum(millions()) == total
    assert "so check the total" in " ".join(steps.items("warnings"))


@pytest.mark.parametrize("restated", [200, 500])
def test_differing_restatement_gets_a_warning(load, restated):
    steps = load(ACTIVITIES, [MEASURED[0], ["Fair", *VISITS, restated, "Bank"]])
    warning = f"gives {restated},000,000 rials, but the plan is imported with the 200,000,000 rials"
    assert (warning in " ".join(steps.items("warnings"))) == (restated != 200)
