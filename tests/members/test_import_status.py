"""A list of firms says which of its rows are members, and may hold rows that are no firms."""

import pytest

from members.importing.checking import check_file
from members.models import Firm
from tests.members import build_firms
from tests.members.build_sheets import csv_bytes
from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.workbooks import Page, as_xlsx

pytestmark = pytest.mark.usefixtures("english", "cluster")
ROWS = [["نساجی مهر", "فعال"], ["رنگ سپید", "لغو عضویت"], ["تار و پود", "لغو عضویت"], ["دوک", "بدهکار"]]


def names(wizard):
    return [firm[0] for firm in wizard.accept()]


def test_each_status_is_asked_once(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت", "وضعیت"], *ROWS])

    assert wizard.selected == ["", ""]
    assert names(wizard.choose("skip", "import")) == ["نساجی مهر", "دوک"]


def test_preview_names_rows_left_out(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت", "وضعیت"], *ROWS]).choose("skip", "import")

    assert wizard.items("skipped") == ["Rows 3, 4: “وضعیت” says “لغو عضویت”, so the row is left out, as you chose."]
    assert "more." not in wizard.text()


def test_status_is_not_remembered(staff_client):
    Wizard(staff_client, "firms", [["نام شرکت", "وضعیت"], ROWS[1]]).choose("import")

    assert Wizard(staff_client, "firms", [["نام شرکت", "وضعیت"], ROWS[2]]).selected == [""]


def test_unknown_column_can_be_the_status(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت", "آخرین وضع"], *ROWS])
    wizard.press("answer", {"column-0-1": "state"})

    assert "Status (whether the row counts)" in wizard.press("answer").text()
    assert names(wizard.choose("skip", "skip")) == ["نساجی مهر"]


def test_remarks_can_be_the_status(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت", "ملاحظات"], ROWS[1], ["دوک", ""], ["نخ", ""]])

    assert wizard.form("answer").fields["column-0-1"] == "?"


def test_remarks_beside_a_status_are_only_listed(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت", "وضعیت", "ملاحظات"], [*ROWS[0], "عضو قدیمی"]])

    assert names(wizard) == ["نساجی مهر"]


def test_sheet_of_former_members_is_asked_about(staff_client):
    content = as_xlsx(Page([["نام شرکت"], ["دوک"]], "Sheet1"), Page([["نام شرکت"], ["نخ"]], "اعضای سابق"))

    assert names(Wizard(staff_client, "firms", content).choose("skip")) == ["دوک"]


def test_lone_name_can_be_a_subheading(staff_client):
    rows = [["نام شرکت", "شهر"], ["دوک", "یزد"], ["اعضای سابق"], ["نخ", "یزد"]]

    assert names(Wizard(staff_client, "firms", rows).choose("subheading").choose("skip")) == ["دوک"]


def test_no_row_left_offers_no_import(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت", "وضعیت"], ROWS[1]]).choose("skip")

    assert wizard.form("write") is None


def test_leaver_of_another_portal_is_asked_about():
    own = build_firms.firm("Looms", state=Firm.State.LEFT)
    rows = [[own.name, "left", own.tracking_code], ["Dyes", "rejected", "ZZZZZZZZ"]]
    checked = check_file(csv_bytes(rows, ["Company", "State", "Tracking code"]), "firms.csv")

    assert [one.title for one in checked.layout.missing] == [
        "Should the rows with “rejected” under “State” be imported?"
    ]


def test_count_below_names_is_asked_about(staff_client):
    wizard = Wizard(staff_client, "firms", [["نام شرکت"], ["نساجی مهر"], ["رنگ سپید"], ["تعداد کل ۲ واحد"]])

    assert names(wizard.choose("skip")) == ["نساجی مهر", "رنگ سپید"]


def test_empty_formula_is_no_firm(staff_client):
    assert names(Wizard(staff_client, "firms", [["نام شرکت"], ["نساجی مهر"], [0]])) == ["نساجی مهر"]
