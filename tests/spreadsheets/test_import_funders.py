"""An import of plans' payments asks who paid. Plan 3 has two funders, and plan 7 one."""

import pytest

from actionplans.models import Payment
from tests.spreadsheets.importers import TOWNS, TVTO, Wizard
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import Page

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
MILLION = 1_000_000
DAY = "1403/10/05"
HEADS = ["برنامه", "تاریخ", "مبلغ (میلیون ریال)"]
BY_FUNDER = [(3, "tvto", 150 * MILLION, DAY), (3, "towns", 210 * MILLION, DAY)]


def answer_titles(wizard):
    names = [name for name in wizard.questions if "title" in name]
    return wizard.press("answer", dict.fromkeys(names, "import")) if names else wizard


def test_unknown_column_is_asked_about(desk):
    wizard = Wizard(desk, "payments", [[*HEADS, "از محل"], [3, DAY, 150, TVTO], [3, DAY, 210, TOWNS]])
    assert wizard.form("write") is None
    assert wizard.press("answer", {"column-0-3": "institution"}).accept() == BY_FUNDER


def test_named_funder_spares_other_columns(desk):
    wizard = Wizard(desk, "payments", [[*HEADS, "نهاد", "شماره پیگیری"], [3, DAY, 150, TVTO, 5512]])
    assert wizard.form("write") is not None


def test_funder_may_differ_by_row(desk):
    wizard = Wizard(desk, "payments", [HEADS, [3, DAY, 150], [3, DAY, 210]])
    assert wizard.selected == ["?"]
    assert wizard.choose("each").choose("", 7, 103).accept() == BY_FUNDER


def test_money_paid_to_a_supplier_counts(desk):
    wizard = Wizard(desk, "payments", [["صورت هزینه‌ها"], [*HEADS, "شرح"], [7, DAY, 455, "اجاره غرفه"]])
    assert "whether it went to the cluster or to a supplier" in wizard.text()
    assert "money paid out" not in wizard.text()

    answers = [
        options["Paid by the funder, to the cluster or to a supplier: import it"]
        for options in wizard.questions.values()
    ]

    assert wizard.choose(*answers).accept() == [(7, "towns", 455 * MILLION, DAY)]


def shares(plan):
    rows = [[*HEADS, None, None], [None, None, "آموزش", "شهرک", "جمع"], [plan, DAY, 150, 210, 360]]
    return Page(rows, merged=["A1:A2", "B1:B2", "C1:E1"])


def test_each_funder_may_have_a_column(desk):
    wizard = Wizard(desk, "payments", shares(3))
    assert not [label for options in wizard.questions.values() for label in options if "جمع" in label]

    answer_titles(wizard.choose("all"))

    assert wizard.choose(7, 103).accept() == BY_FUNDER


def test_share_is_not_given_to_the_only_funder(desk):
    wizard = answer_titles(Wizard(desk, "payments", shares(7)).choose("all"))
    assert wizard.choose("", 105).accept() == [(7, "towns", 210 * MILLION, DAY)]


def test_details_are_saved_as_the_note(desk):
    Wizard(desk, "payments", [[*HEADS, "یادداشت (پرداخت)"], [7, DAY, 150, "قسط اول"]]).write()
    assert Payment.objects.get().note == "قسط اول"


def test_long_description_is_cut(desk):
    wizard = Wizard(desk, "payments", [[*HEADS, "شرح"], [7, DAY, 150, "قسط " * 60]])
    assert "Only the first 200 characters" in wizard.text()
    wizard.write()
    assert len(Payment.objects.get().note) == 199


def test_small_but_ordinary_amount_is_not_asked(desk):
    assert not Wizard(desk, "payments", [HEADS, [7, DAY, 1]]).questions
