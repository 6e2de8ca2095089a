"""Cells and columns that change what a row means, in payments on plans, plans, tenders and firms."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError

from actionplans.models import Funding, Payment
from actionplans.services.payments import record_payments
from filing.models import StateChange
from persian.contacts import read_phone
from tests.spreadsheets.importers import NOW, Wizard
from tests.spreadsheets.importing_fixtures import desk

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = "1403/10/05"


def test_payments_on_plans_follow_the_shared_rules(desk):
    heads = ["برنامه", "مبلغ (ریال)", "پرداخت شده (ریال)", "تاریخ", "وضعیت"]
    rows = [[7, 90_000_000, 15_000_000, DAY, "موفق"], [7, 90_000_000, 20_000_000, DAY, "ابطال شد"]]
    assert Wizard(desk, "payments", [heads, *rows]).accept() == [(7, "towns", 15_000_000, DAY)]

    heads = ["تاریخ", "شرح سند", "واریز (ریال)", "برداشت (ریال)"]
    rows = [["1403/10/06", "بابت برنامه هفتم", 15_000_000, 0], [DAY, "کارمزد", 0, 900], [DAY, "نقدی", 5000, 0]]
    wizard = Wizard(desk, "payments", [heads, *rows]).choose("first").choose(105, "")
    assert "A similar payment" in wizard.text()
    assert wizard.choose("import").accept()[1:] == [(7, "towns", 15_000_000, "1403/10/06")]
    logged = StateChange.objects.filter(model="actionplans.payment").values_list("object_key", flat=True)
    assert sorted(logged) == sorted(payment.key for payment in Payment.objects.all())


def test_a_title_says_which_years_plan_is_paid(desk):
    rows = [["پرداخت تعهدات معوق ۱۴۰۳"], ["برنامه", "مبلغ (ریال)", "تاریخ"], [7, 13_000_000, "1404/02/05"]]

    assert Wizard(desk, "payments", rows).accept() == [(7, "towns", 13_000_000, "1404/02/05")]


def test_a_pledge_that_was_paid_since_the_check_stops_the_import(desk, staff):
    funding = Funding.objects.get(pk=105)
    payment = Payment(funding=funding, amount=5, paid_on=NOW.date())

    with pytest.raises(ValidationError, match="just changed"):
        record_payments(payments=[payment], balances={105: funding.left() + 5}, by=staff)


def test_a_ditto_mark_repeats_the_cell_above(desk):
    heads = ["برنامه", "فعالیت", "زمان اجرا"]
    rows = [[mark, f"کار {number}", mark] for number, mark in enumerate(['"', "//", "〃", "ایضاً", "''", "همان"])]

    assert Wizard(desk, "plans", [heads, *rows]).problems[0] == (2, "برنامه", "There is no row above this ditto mark.")
    stored = Wizard(desk, "plans", [heads, ["بازار", "غرفه", "مهر"], *rows]).accept()
    assert [(row[0], row[3]) for row in stored] == [("بازار", "1404/07/01")] * 7


def test_a_duration_gives_the_missing_date(desk):
    cells = {
        ("1404/02/01", None, 2): ("02/01", "03/31"),
        ("1404/06/31", None, "یک ماه"): ("06/31", "07/30"),
        ("1404/02/01", None, "۲ هفته و ۳ روز"): ("02/01", "02/17"),
        ("1404/02/01", None, 1.5): ("02/01", "03/15"),
        (None, "1404/09/30", "سه‌ماهه"): ("07/01", "09/30"),
        ("1404/02/01", None, "۴۰ ساعت"): ("02/01", "12/29"),
    }
    rows = [["بازار", f"کار {number}", *row] for number, row in enumerate(cells)]
    wizard = Wizard(desk, "plans", [["برنامه", "فعالیت", "شروع", "پایان", "مدت اجرا"], *rows]).choose("month", "-")

    assert [text[:19] for text in wizard.items("skipped")] == ["Row 7: The duration"]
    assert [(row[3][5:], row[4][5:]) for row in wizard.accept()] == list(cells.values())


def test_time_left_counts_from_when_the_list_was_copied_and_other_trades_are_skipped(desk):
    heads = ["شماره نیاز", "عنوان", "خریدار", "زمان باقی‌مانده"]
    cells = [("رایانه", "۲ روز و ۳ ساعت"), ("خرید گندم", "۵ روز"), ("رایانه", "۴۰ دقیقه")]
    rows = [[f"110500123400012{at}", title, "اداره", left] for at, (title, left) in enumerate(cells)]
    wizard = Wizard(desk, "purchases", [heads, *rows])

    for typed in ("", "x", "1405/07/02", "1405/06/31 11:30"):
        wizard.press("answer", {"value-file_copied_at": typed})
    assert wizard.selected == ["?"]
    assert wizard.choose("").accept() == [("1105001234000120", NOW + dt.timedelta(days=1, hours=3))]
    empty = Wizard(desk, "purchases", [heads, rows[2][:3]])
    assert [reason for *_place, reason in empty.problems] == ["This cell is empty. Enter a value."]


def test_a_range_of_phone_lines_is_its_first_number():
    typed = ["061-32220001-4", "۰۶۱۳۲۲۲۰۰۰۱ الی ۰۵", "4-32220001-061", "32220001-4 (061)", "+98 61 32220001~9"]

    assert set(map(read_phone, typed)) == {"06132220001"}
    with pytest.raises(ValidationError):
        read_phone("09161234567-8")
