"""A file of plans may repeat or restate a budget, which counts once."""

import pytest

from actionplans.importing.drafting import plans_importer
from actionplans.models import Activity, Funding, Payment
from spreadsheets.importing import wizard
from tests.spreadsheets.answering import settle, subjects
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
    "restated beside an indicator": ([ACTIVITIES, MEASURED], [200], 2),
    "indicators first": ([MEASURED, ACTIVITIES], [200], 2),
    "for each indicator": ([[*MEASURED, ["Fair", *SALES, 200, "Bank"]]], [200], 3),
    "below an activity": ([[*BOTH, [None, None, *SALES, 200, "Bank"]]], [200], 3),
    "activity listed again": ([[*BOTH, ["Fair", "Stand", *SALES, 200, "Bank"]]], [200], 3),
    "listed again without dates": ([[BOTH[0], [*BOTH[1], "مهر"], ["Fair", "Stand", *SALES, 200, "Bank"]]], [200], 3),
    "sheet of plans": ([[PLANS, ["Fair", "Sell", 200, "Bank"]], ACTIVITIES], [200], 2),
    "plan's own row": ([[ACTIVITIES[0], ["Fair", None, 200, "Bank"], *ACTIVITIES[1:]]], [200], 2),
    "sheet of funders": (
        [
            [PLANS, ["Fair", "Sell", 200, "Bank"]],
            [["Plan", "Pledged (million rials)", "Institution"], ["Fair", 120, "Bank"], ["Fair", 80, "Park"]],
        ],
        [120, 80],
        2,
    ),
}
OWN_ROW = [ACTIVITIES[0], ["Fair", None, 210, "Bank"], *ACTIVITIES[1:]]
FILLED_DOWN = [["Fair", title, 200, "Bank"] for title in ("Stand", "Travel", "Prizes")]
FUNDERS = ["Plan", "Pledged (million rials)", "Institution"]
PROJECTS = ["Project", "Period", *MONEY]
DATED = ["Plan", "Activity", "Start", "Finish", *MONEY]
TWO_YEARS = [DATED, ["Lab", "Build", "1404/07/01", "1405/06/31", 200, "Bank"]]
# The sheets; the total if the doubtful amount is further money; the total if it is the budget again.
DOUBTFUL = {
    "own row differs": ([OWN_ROW], 410, 200),
    "indicator's other funder": ([[*MEASURED, ["Fair", *SALES, 200, "Park"]]], 400, 200),
    "indicator's other purpose": ([[*MEASURED, ["Fair", *SALES, 200, "Bank", "Travel"]]], 400, 200),
    "in kind": ([[*MEASURED, ["Fair", *SALES, 200, "Bank", None, "in kind"]]], 400, 200),
    "restated inexactly": ([ACTIVITIES, [MEASURED[0], ["Fair", *VISITS, 250, "Park"]]], 450, 200),
    "plan's other amount": ([[PLANS, ["Fair", "Sell", 50, "Bank"]], ACTIVITIES], 250, 200),
    "plan's other funder": ([[PLANS, ["Fair", "Sell", 200, "Park"]], ACTIVITIES], 400, 200),
    "plan's other purpose": ([[PLANS, ["Fair", "Sell", 200, "Bank", "Prizes"]], ACTIVITIES], 400, 200),
    "recurring project": ([[PROJECTS, ["Fair", "تیر", 200, "Bank"], ["Fair", "مهر", 200, "Bank"]]], 400, 200),
    "sheet for each half year": ([[PROJECTS, ["Fair", month, 200, "Bank"]] for month in ("تیر", "مهر")], 400, 200),
    "equal activity on another sheet": ([ACTIVITIES, [ACTIVITIES[0], ["Fair", "Prizes", 80, "Bank"]]], 280, 200),
    "sheet of funders": ([ACTIVITIES, [FUNDERS, ["Fair", 50, "Park"]]], 250, 200),
}


@pytest.fixture
def send(staff):
    year = build.year(1404, state="planning")
    build.institution("bank", "Bank")
    build.institution("park", "Park")

    def upload(*sheets, **answers):
        pages = [Page(rows, f"Sheet{number}") for number, rows in enumerate(sheets, 1)]
        steps = Steps(staff, plans_importer(year, staff), as_xlsx(*pages), "plans.xlsx")
        return settle(steps, direction="up", existing="replace", **answers)

    return upload


def millions():
    return [rials // 10**6 for rials in pledges()]


def type_answer(steps, text):
    (question,) = steps.checked.missing
    steps.sent.answers.values[question.name] = text
    steps.sent.read(steps.importer, steps.sent.answers)
    steps.checked = wizard.check(steps.importer, steps.sent)
    return steps


@pytest.mark.parametrize(("sheets", "amounts", "row"), REPEATS.values(), ids=REPEATS)
def test_repeat_is_skipped_and_named(send, sheets, amounts, row):
    steps = send(*sheets, same_activity="same")
    steps.write()
    assert millions() == amounts
    assert f"Row {row}: Another row already gives this plan’s budget" in " ".join(steps.items("skipped"))


@pytest.mark.parametrize(("sheets", "further", "again"), DOUBTFUL.values(), ids=DOUBTFUL)
def test_doubtful_amount_is_asked_about(send, case, sheets, further, again):
    for answer, total in (("further", further), ("again", again)):
        with case(answer=answer):
            send(*sheets, repeat=answer).write()
            assert sum(millions()) == total


def test_plans_total_adds_only_the_difference(send):
    send(OWN_ROW, repeat="total").write()
    assert millions() == [210]


@pytest.mark.parametrize(("answer", "total"), [("once", 200), ("each", 600)])
def test_filled_down_amount_is_asked_about(send, answer, total):
    send([ACTIVITIES[0], *FILLED_DOWN], filled_down=answer).write()
    assert millions() == [total]


def test_total_confirms_equal_amounts(send):
    send([ACTIVITIES[0], ["Fair", None, 600, "Bank"], *FILLED_DOWN]).write()
    assert millions() == [600]


def test_equal_funders_need_no_question(send):
    send([FUNDERS, ["Fair", 50, "Bank"], ["Fair", 50, "Park"]]).write()
    assert millions() == [50, 50]


def test_untitled_funders_row_needs_no_question(send):
    send([FUNDERS, ["Fair", 50, "Bank"], [None, 70, "Park"]]).write()
    assert millions() == [50, 70]


def test_other_plans_amount_is_no_repeat(send):
    send([*MEASURED, ["Course", *SALES, 200, "Bank"]]).write()
    assert millions() == [200, 200]


@pytest.mark.parametrize(("answer", "count", "total"), [("same", 1, 200), ("another", 2, 400)])
def test_activity_listed_again_is_asked_about(send, answer, count, total):
    send([*BOTH, ["Fair", "Stand", *SALES, 200, "Bank"]], same_activity=answer, filled_down="each").write()
    assert Activity.objects.count() == count
    assert millions() == [total]


def test_negative_amount_joins_no_line(send):
    problems = send([*ACTIVITIES, ["Fair", "Refund", -20, "Bank"]]).checked.problems
    assert [problem[1] for problem in problems] == [4]


def test_other_purpose_stays_a_line(send):
    send(itemised("Rent", "Tickets")).write()
    assert millions() == [120, 80]


def itemised(*purposes):
    return [[*row, purpose] for row, purpose in zip(ACTIVITIES, ("For what", *purposes), strict=True)]


@pytest.mark.parametrize("purposes", [(None, None), ("Rent", "Tickets")])
def test_second_file_restates_the_budget(send, purposes):
    send(itemised(*purposes)).write()
    send(MEASURED).write()
    assert sum(millions()) == 200


def test_second_file_itemises_the_budget(send):
    send(MEASURED).write()
    steps = send(itemised("Rent", "Tickets"))
    steps.write()
    assert millions() == [200]
    assert "The draft keeps its budget lines." in " ".join(steps.items("notes"))
    assert "Rows 2, 3: The draft already has a budget" in " ".join(steps.items("skipped"))


def test_second_file_joins_lines_that_look_alike(send):
    send(MEASURED).write()
    stored = Funding.objects.get()
    Funding.objects.create(plan=stored.plan, institution=stored.institution, pledged=80 * 10**6)
    send(ACTIVITIES).write()
    assert millions() == [200]


@pytest.mark.parametrize(("answer", "amounts"), [("keep", [200, 50]), ("remove", [50])])
def test_remaining_lines_are_asked_about(send, answer, amounts):
    send(ACTIVITIES).write()
    send([PLANS, ["Fair", "Sell", 50, "Park"]], budget_lines=answer).write()
    assert millions() == amounts


@pytest.mark.parametrize(("answer", "amounts"), [("all", [200]), ("none", [])])
def test_two_year_amount_is_asked_about(send, answer, amounts):
    send(TWO_YEARS, year_amount=answer).write()
    assert millions() == amounts


def test_years_part_is_typed(send):
    steps = send(TWO_YEARS, year_amount="part")
    for mistake in ("120", "300,000,000", "half"):
        assert type_answer(steps, mistake).checked.missing[0].said == mistake
    type_answer(steps, "۱۲۰ میلیون ریال").write()
    assert millions() == [120]


@pytest.mark.parametrize(
    "rows",
    [
        [["Lab", "Build", "1404/02/01", "1404/06/31", 200, "Bank"], ["Lab", "Equip", "1405/02/01", "1405/06/31"]],
        [["Lab", None, None, None, 200, "Bank"], ["Lab", "Build", "1404/07/01", "1405/06/31"]],
    ],
    ids=["beside the first activity", "on the plan's row"],
)
def test_two_year_plans_amount_is_asked_about(send, rows):
    assert subjects(send([DATED, *rows])) == {"year_amount"}


def test_each_years_own_amount_needs_no_question(send):
    rows = [["Lab", f"Build {year}", f"{year}/02/01", f"{year}/06/31", year - 1400, "Bank"] for year in (1404, 1405)]
    send([DATED, *rows]).write()
    assert millions() == [4]


@pytest.mark.parametrize(("answer", "rials"), [("1", 250), ("1000000", 250_000_000)])
def test_tiny_budget_is_asked_about(send, answer, rials):
    send([["Plan", "Budget (rials)", "Funder"], ["Fair", 250, "Bank"]], small_amount=answer).write()
    assert pledges() == [rials]


def test_budget_without_a_payer_can_be_skipped(send):
    send([row[:3] for row in ACTIVITIES], institution="-").write()
    assert Activity.objects.count() == 2
    assert pledges() == []


def test_payer_is_asked_with_the_unit(send):
    assert subjects(send([["Plan", "Activity", "Budget"], ["Fair", "Stand", 120]])) == {"unit", "institution"}


def test_paid_lines_are_not_counted_twice(send):
    send(MEASURED).write()
    first = Funding.objects.get()
    second = Funding.objects.create(plan=first.plan, institution=first.institution, pledged=80 * 10**6)
    for funding in (first, second):
        Payment.objects.create(funding=funding, amount=5, paid_on=first.plan.year.start, recorded_by=build.user())
    (problem,) = send(ACTIVITIES).checked.problems
    assert "has payments, so the file cannot replace it" in problem[3]


def test_new_funder_lead_and_sector_are_added(send):
    rows = [[*ACTIVITIES[0], "Lead", "Sections"], *([*row[:3], "Fund", "Union", "Glass"] for row in ACTIVITIES[1:])]
    send(rows, word="+").write()
    funding = Funding.objects.get()
    assert funding.institution.name == "Fund"
    assert millions() == [200]
    assert funding.plan.lead.name == "Union"
    assert funding.plan.sections.get().name == "Glass"
