"""Hidden columns, crossed-out rows, rival columns and remembered matches."""

import pytest

from actionplans.models import Activity
from members.models import Firm
from tests.spreadsheets.importers import Wizard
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
