"""Hidden columns, crossed-out rows, rival columns and remembered matches."""

import pytest

from actionplans.models import Activity
from members.models import Firm
from tests.spreadsheets.importers import TOWNS, TRAINED, Wizard, drafts
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import WRITERS, Page

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
FIRMS = [["Company", "Seu"], ["Looms", "Yazd"]]


def cities():
    return list(Firm.objects.filter(name="Looms").values_list("city", flat=True))


def test_hidden_column_is_left_out(desk):
    wizard = Wizard(desk, "firms", Page([["Company", "City"], ["Looms", "Yazd"]], hidden_columns="B"))

    assert wizard.items("warnings") == ["The column “City” is hidden in the file, so it is left out."]
    wizard.write()
    assert cities() == [""]


def test_hidden_column_can_be_matched(desk):
    wizard = Wizard(desk, "firms", Page([["Company", "City"], ["Looms", "Yazd"]], hidden_columns="B"))
    wizard.press("match").press("answer", {"column-0-1": "city"}).write()

    assert cities() == ["Yazd"]


def test_remembered_column_is_left_out_once_hidden(desk):
    Wizard(desk, "firms", FIRMS).press("answer", {"column-0-1": "city"})
    Wizard(desk, "firms", Page(FIRMS, hidden_columns="B")).write()

    assert cities() == [""]


@pytest.mark.parametrize("ending", WRITERS)
def test_crossed_out_rows_are_asked_about(desk, ending):
    page = Page([["Plan", "Activity"], ["Fair", "Stand"], ["Fair", "Guide"], ["Fair", "Trip"]], crossed_out=[2, 4])
    wizard = Wizard(desk, "plans", WRITERS[ending](page), f"a.{ending}").choose("", "omit", "include")

    assert wizard.items("skipped") == ["Row 2: Crossed out in the file."]
    assert [activity for _plan, activity, *_rest in wizard.accept()] == ["Guide", "Trip"]


def test_crossed_out_member_is_left_out(desk):
    wizard = Wizard(desk, "firms", Page([["Company"], ["Looms"], ["Dyes"]], crossed_out=[2])).choose("omit")

    assert [name for name, *_rest in wizard.accept()] == ["Dyes"]


def test_match_holds_for_the_same_headings(desk):
    Wizard(desk, "firms", FIRMS).press("answer", {"column-0-1": "city"})
    Wizard(desk, "firms", [["Members in 1405"], [], *FIRMS]).write()

    assert cities() == ["Yazd"]


def test_members_ask_again_under_other_headings(desk):
    Wizard(desk, "firms", FIRMS).press("answer", {"column-0-1": "city"})
    wizard = Wizard(desk, "firms", [["Company", "Seu", "Size"], ["Looms", "Main Street", "small"]])

    assert wizard.form("answer").fields["column-0-1"] == "?"


def test_weights_do_not_become_the_next_files(desk):
    Wizard(desk, "plans", [["Plan", "Activity", "Quantitat"], ["Fair", "Stand", 100]]).press(
        "answer", {"column-0-2": "weight"}
    )
    wizard = Wizard(desk, "plans", [["Plan", "Activity", "KPI", "Quantitat"], ["Fair", "Stand", "Firms", 12]])

    assert wizard.form("answer").fields["column-0-3"] == "?"


def test_list_without_headings_is_not_remembered(desk):
    matches = {"column-0-0": "plan_title", "column-0-1": "activity"}
    Wizard(desk, "plans", b"Market,Fair\nMarket,Guide", "a.csv").press("answer", {"heading-0": "0"}).press(
        "answer", matches
    )
    wizard = Wizard(desk, "plans", b"Stand,Sales\nGuide,Sales", "b.csv").press("answer", {"heading-0": "0"})

    assert wizard.form("answer").fields["column-0-0"] == "?"


def test_none_of_the_rivals_may_fit(desk):
    rows = [["Plan", "Activity", "Deadline", "Due"], ["Fair", "Stand", "1404/03/01", "1404/05/01"]]
    wizard = Wizard(desk, "plans", rows).choose("none")
    wizard.press("answer", {"column-0-2": "", "column-0-3": ""}).write()

    assert Activity.objects.get(title="Stand").finish.isoformat() == "2026-03-20"


def test_stray_cell_far_below_is_named(desk):
    content = b"Plan,Activity\nFair,Stand\n" + b",\n" * 90_000 + b"x,\n"

    assert "stray value in row 90003" in Wizard(desk, "plans", content, "a.csv").problems[0]


def test_cancelled_tender_is_not_announced(desk):
    heads = ["شماره نیاز", "عنوان", "خریدار", "مهلت", "مرحله"]
    rows = [["1105001234000120", "رایانه", "اداره", "1405/10/02", "لغو شده"]]
    rows.append(["1105001234000121", "رایانه", "اداره", "1405/10/02", "جاری"])
    wizard = Wizard(desk, "purchases", [heads, *rows]).press("answer", {"column-0-4": "status"})

    assert [number for number, _deadline in wizard.choose("skip", "import").accept()] == ["1105001234000121"]


def test_subheading_can_cancel_tenders(desk):
    heads = ["شماره نیاز", "عنوان", "خریدار", "مهلت"]
    tender = ["رایانه", "اداره", "1405/10/02"]
    page = Page([heads, ["1105001234000120", *tender], ["لغوشده‌ها"], ["1105001234000121", *tender]], merged=["A3:D3"])
    wizard = Wizard(desk, "purchases", page).choose("skip")

    assert [number for number, _deadline in wizard.accept()] == ["1105001234000120"]


def test_rejected_plan_is_left_out(desk):
    rows = [["Plan", "Activity", "Verdict"], ["Fair", "Stand", "Passed"], ["Trip", "Visas", "Rejected"]]
    wizard = Wizard(desk, "plans", rows).press("answer", {"column-0-2": "row_status"}).choose("import", "skip")

    assert wizard.items("skipped") == ["Row 3: “Verdict” says “Rejected”, so the row is left out, as you chose."]
    assert [plan for plan, *_rest in wizard.accept()] == ["Fair"]


def test_forecast_is_no_reading(desk):
    rows = [["شاخص", "مقدار", "تاریخ", "وضعیت"], [TRAINED, 30, "1403/06/31", "قطعی"]]
    rows.append([TRAINED, 90, "1403/09/30", "پیش‌بینی"])
    wizard = Wizard(desk, "readings", rows).press("answer", {"column-0-3": "row_status"})

    assert wizard.choose("import", "skip").accept() == [(TRAINED, 30)]


@pytest.mark.parametrize(("answer", "titles"), [("skip", ["Fair"]), ("import", ["Fair", "Plans: 1"])])
def test_count_below_plans_is_asked_about(desk, answer, titles):
    Wizard(desk, "plans", [["Plan", "Activity"], ["Fair", "Stand"], ["Plans: 1"]]).choose(answer).write()

    assert [title for title, _weight in drafts()] == titles


def test_count_below_activities_is_asked_about(desk):
    wizard = Wizard(desk, "plans", [["Plan", "Activity"], ["Fair", "Stand"], ["", "Guide"], ["", "Activities: 2"]])

    assert [activity for _plan, activity, *_rest in wizard.choose("skip").accept()] == ["Stand", "Guide"]


def test_second_amount_of_payments_is_asked_about(desk):
    heads = ["برنامه", "نهاد", "تاریخ", "مبلغ (ریال)", "مبلغ قابل قبول (ریال)"]
    wizard = Wizard(desk, "payments", [heads, [7, TOWNS, "1403/10/05", 210_000_000, 150_000_000]])

    assert wizard.form("answer").fields["column-0-4"] == "?"


def test_unnamed_place_in_a_course_is_asked_about(desk):
    rows = [["نام", "موبایل"], ["سارا نیک", "09160000001"], ["معرفی نشده", ""], ["رضا کیان", "09160000002"]]

    assert [name for name, _mobile in Wizard(desk, "people", rows).choose("skip").accept()] == ["سارا نیک", "رضا کیان"]


def test_default_legal_type_is_stated(desk):
    notes = Wizard(desk, "firms", [["Company"], ["Looms"]]).items("notes")

    assert notes == ["Row 2: Without a number or a legal type, a firm is recorded as a company."]


def test_seats_start_is_not_proposed(desk):
    wizard = Wizard(desk, "seats", [["Name", "Role", "Voting"], ["Sara", "actor", "yes"]])

    assert wizard.form("answer").fields["value-valid_from"] == ""
