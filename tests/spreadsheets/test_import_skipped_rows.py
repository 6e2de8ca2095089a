"""“Rows to skip” on the matching page of every import."""

import pytest
from django.core.exceptions import ValidationError
from django.utils import translation

from actionplans.models import Activity
from filing.models import ImportBatch
from spreadsheets.reading.sheets import SKIP
from spreadsheets.reading.skipped_rows import rows_to_skip
from spreadsheets.reading.table import Table
from tests.spreadsheets.importers import TVTO, Wizard, drafts, pledges, stored
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.support.forms import submit_form

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Plan", "Activity", "Period"]
PLANS = [HEADS, ["Market", "Fair", "Mehr"], ["Brand", "Logo", "Aban"], ["Clerk", "Auditor"]]
FIRMS = [["Name", "Size"], ["Karun", "small"], ["Dez", "small"], ["Karun", "small"]]
TABLE = Table([], [], 1, [(number, ()) for number in range(2, 10)])
LISTED = "Listed under “Rows to skip”."


def skip(wizard, text, sheet=0):
    if not wizard.document.xpath("//input[@name='skip-0']"):
        wizard.press("match")
    return wizard.press("answer", {f"skip-{sheet}": text})


def typed(wizard):
    return wizard.form("answer").fields["skip-0"]


def activities(wizard):
    return [row[:2] for row in wizard.accept()]


@pytest.mark.parametrize("text", ["3, 7-9", "۳،۷ تا ۹", "7 to 9, 3,", "٣, 8, 7 – 9, 50", "1, 3, 7-" + "9" * 90])
def test_numbers_and_ranges_are_read(text):
    assert rows_to_skip(TABLE, text) == {3, 7, 8, 9}


@pytest.mark.parametrize("text", ["last", "0", "-3", "3-", "5-3", "2.5", "1,003", "۱٬۲۳۴", "3 4", "9" * 5000])
def test_other_text_is_refused(text):
    with pytest.raises(ValidationError, match="not a row number"):
        rows_to_skip(TABLE, text)


def test_skipping_removes_a_refusal(desk, case):
    files = {
        "plans": PLANS[:2],
        "firms": FIRMS[:2],
        "payments": [["برنامه", "نهاد", "مبلغ (ریال)", "تاریخ"], [3, TVTO, 9_000_000, "1403/06/01"]],
        "readings": [["شاخص", "مقدار", "تاریخ", "منبع"], ["آموزش‌دیدگان", 90, "1403/06/01", "فهرست"]],
        "people": [["نام", "موبایل"], ["سارا احمدی", "09161234567"]],
    }
    for importer, rows in files.items():
        with case(importer=importer), translation.override("en"):
            wizard = Wizard(desk, importer, [*rows, ["#REF!"] * len(rows[0])])
            assert wizard.problems
            assert f"Row 3: {LISTED}" in skip(wizard, "3").items("skipped")
            assert len(wizard.accept()) == 1


@pytest.mark.parametrize(("importer", "rows"), [("plans", PLANS), ("firms", FIRMS)])
def test_mistakes_keep_the_input(desk, importer, rows):
    wizard = skip(Wizard(desk, importer, rows), "4, last")
    assert "“last” is not a row number" in wizard.text("//body")
    assert typed(wizard) == "4, last"

    assert "at least one row" in skip(wizard, "1-99").text("//body")
    assert typed(wizard.press("match") if importer == "firms" else wizard) == "1-99"
    assert len(skip(wizard, "4").accept()) == 2


@pytest.mark.parametrize("text", ["۳ـ۴", "۳ الی ۴", "۳ و ۴", "۳؛ ۴", "3; 4"])
def test_everyday_separators_are_read(desk, text):
    assert activities(skip(Wizard(desk, "plans", PLANS), text)) == [("Market", "Fair")]


def test_skipping_can_be_cleared(desk):
    wizard = skip(Wizard(desk, "plans", PLANS), "4").press("match")
    assert typed(wizard) == "4"
    assert len(skip(wizard, "").accept()) == 3


@pytest.mark.parametrize(("importer", "rows", "name"), [("plans", PLANS, "done_when"), ("firms", FIRMS, "city")])
def test_next_upload_remembers_only_columns(desk, importer, rows, name):
    rows, box = [[*rows[0], "Tasca"], *rows[1:]], f"column-0-{len(rows[0])}"
    Wizard(desk, importer, rows).press("match").press("answer", {"skip-0": "3", box: name})
    wizard = Wizard(desk, importer, [*rows, rows[1]])
    if wizard.form("match") is not None:
        wizard.press("match")

    assert wizard.form("answer").fields[box] == name
    assert typed(wizard) == ""


def test_other_sheets_keep_their_rows(desk):
    file = as_xlsx(Page(PLANS[:2], "A"), Page([HEADS, PLANS[3], PLANS[2]], "B"))
    wizard = skip(Wizard(desk, "plans", file), "2", sheet=1)

    assert wizard.items("skipped") == [f"Sheet “B”, Row 2: {LISTED}"]
    assert activities(wizard) == [("Market", "Fair"), ("Brand", "Logo")]


def test_numbers_survive_another_heading_row(desk):
    wizard = Wizard(desk, "plans", [HEADS, ["Old", "Table", "Tir"], *PLANS]).press("match")
    wizard.press("answer", {"heading-0": "3", "skip-0": "6"})

    assert activities(wizard) == [("Market", "Fair"), ("Brand", "Logo")]


def test_import_can_be_undone(desk):
    wizard = skip(Wizard(desk, "plans", PLANS), "4")
    assert len(wizard.accept()) == 2
    submit_form(
        desk, f"{wizard.address}?undo={ImportBatch.objects.get().pk}", {"reason": "Wrong"}, button="Undo import"
    )
    assert drafts() == []


@pytest.mark.parametrize("row", ["2", "3", "2-3"])
def test_merged_cells_count_once(desk, row):
    rows = [[*HEADS, "Budget (rials)", "Funder"], [*PLANS[1], 5_000_000, TVTO], *[[None, None, "Dey"]] * 2]
    wizard = skip(Wizard(desk, "plans", Page(rows, merged=["A2:A4", "B2:B4", "D2:D4", "E2:E4"])), row)

    assert activities(wizard) == [("Market", "Fair")]
    assert pledges() == [5_000_000]


def test_ditto_repeats_the_skipped_row(desk):
    wizard = skip(Wizard(desk, "plans", [*PLANS[:3], ["//", "Site", "Dey"]]), "3")
    assert activities(wizard) == [("Market", "Fair"), ("Brand", "Site")]


def test_ditto_needs_a_value_above(desk):
    wizard = skip(Wizard(desk, "plans", [HEADS, ["//", "Logo"], ["//", "Site"]]), "2")
    assert [problem[0] for problem in wizard.problems] == [3]


@pytest.mark.parametrize(("answer", "plan"), [("own", "Brand"), ("above", "Market")])
def test_skipped_plan_title_is_asked_about(desk, answer, plan):
    wizard = skip(Wizard(desk, "plans", [*PLANS[:3], [None, "Site"], [None, "Film"]]), "3")
    assert activities(wizard.choose(answer)) == [("Market", "Fair"), (plan, "Site"), (plan, "Film")]


def test_first_plan_keeps_its_title(desk):
    assert activities(skip(Wizard(desk, "plans", [*PLANS[:2], [None, "Site"]]), "2")) == [("Market", "Site")]


def test_skipped_row_passes_on_its_year(desk):
    rows = [["Year", *HEADS], [1403, *PLANS[1]], [1404, *PLANS[2]], [None, "Brand", "Site"]]
    assert activities(skip(Wizard(desk, "plans", rows), "3")) == [("Brand", "Site")]


def test_skipped_subheading_names_no_plan(desk):
    page = Page([HEADS, PLANS[1], ["Page two"], [None, "Site"]], merged=["A3:C3"])
    assert activities(skip(Wizard(desk, "plans", page), "3")) == [("Market", "Fair"), ("Market", "Site")]


def test_skipped_rows_raise_no_objections(desk):
    for file in (b"Plan,Activity\nMarket,Fair\nA,note,with,commas", Page(PLANS[:3], hidden=[3])):
        wizard = skip(Wizard(desk, "plans", file), "3")
        assert wizard.form("write") is not None
        assert wizard.items("warnings") == []


def test_skipped_rows_decide_no_column(desk):
    rows = [["Plan", "Activity", "مسئول"], ["Market", "Fair", TVTO], ["Market", "Site", TVTO], [None, "Note", "Sara"]]
    assert skip(Wizard(desk, "plans", rows), "4").press("match").form("answer").fields["column-0-2"] == "lead"


def test_skipped_similar_name_needs_no_answer(desk):
    Wizard(desk, "firms", [FIRMS[0], ["داده پردازان کارون", "small"]]).accept()
    wizard = Wizard(desk, "firms", [FIRMS[0], ["داده پردازان کارون اهواز", "small"], FIRMS[2]])

    assert "is this the same as" in skip(wizard, "3").text()
    skip(wizard, "2").write()
    assert [row[0] for row in stored("firms")] == ["داده پردازان کارون", "Dez"]


def test_row_numbers_have_no_separator(desk):
    wizard = Wizard(desk, "firms", [*FIRMS[:2], *[[]] * 1200, *FIRMS[2:]])
    assert wizard.text("//tbody//th").split() == ["1204"]
    assert "1203" in skip(wizard, "1204").previewed


def test_cell_merged_sideways_is_not_repeated(desk):
    rows = [[*HEADS, "Done when"], [*PLANS[1], "Held"], ["Brand", "Logo", "Aban", None]]
    wizard = skip(Wizard(desk, "plans", Page(rows, merged=["C3:D3"])), "2")

    assert activities(wizard) == [("Brand", "Logo")]
    assert Activity.objects.get(title="Logo").done_when == ""


def test_omitted_sheet_needs_no_valid_rows(desk):
    wizard = Wizard(desk, "plans", as_xlsx(Page(PLANS[:2], "A"), Page([HEADS, PLANS[2]], "B"))).press("match")
    wizard.press("answer", {"heading-1": SKIP, "skip-1": "all"})

    assert activities(wizard) == [("Market", "Fair")]
