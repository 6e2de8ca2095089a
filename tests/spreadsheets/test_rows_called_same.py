"""A row that was skipped as “the same” is asked about again when the record that it stood for has ended."""

import datetime as dt

import pytest
from django.contrib.auth import get_user

from actionplans.models import Funding, Payment
from actionplans.services.payments import reverse_payments
from dues import models as dues
from dues.services.payments import reverse_payment
from members.models import Firm
from tests.dues import build_dues
from tests.members import build_firms
from tests.spreadsheets.answering import settle, subjects
from tests.spreadsheets.importers import NOW, Wizard, jalali
from tests.spreadsheets.importing_fixtures import desk
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Course
from trainings.services.places import withdraw

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]

TYPED_ON = dt.date(2024, 7, 5)  # 15 Tir
AMOUNT = 200_000_000
HEADS = ["برنامه", "تاریخ", "مبلغ (ریال)"]
STATEMENT = ["تاریخ", "شرح", "شماره پیگیری", "واریز (ریال)", "برداشت (ریال)"]
TRANSFER = ["1403/04/16", "انتقال پایا", "140304160077", AMOUNT, ""]


def type_payment(note="", line=105):
    return build.payment(Funding.objects.get(pk=line), AMOUNT, paid_on=TYPED_ON, note=note)


def upload(desk, row):
    return settle(Wizard(desk, "payments", [STATEMENT, row]), direction="first")


def reverse(desk, payment):
    reverse_payments(ids=[payment.pk], reason="The bank returned it.", by=get_user(desk))


@pytest.mark.parametrize(
    "rows", [[[7, "1403/04/16", AMOUNT]], [[7, "1403/04/16", AMOUNT * part // 4] for part in (1, 3)]]
)
def test_reversed_payment_is_asked_about(desk, rows):
    typed = type_payment()
    settle(Wizard(desk, "payments", [HEADS, *rows]), same="skip")
    reverse(desk, typed)

    again = Wizard(desk, "payments", [HEADS, *rows])

    assert subjects(again) == {"earlier"}
    assert "resembles a payment that was reversed" in again.text()
    assert settle(again, earlier="skip").form("write") is None


def test_similar_row_can_be_added(desk):
    reverse(desk, type_payment())

    wizard = settle(Wizard(desk, "payments", [HEADS, [7, "1403/04/16", AMOUNT]]), earlier="again")

    assert wizard.accept() == [(7, "towns", AMOUNT, "1403/04/16")]


def test_next_weeks_instalment_asks_nothing(desk):
    reverse(desk, type_payment())

    assert Wizard(desk, "payments", [HEADS, [7, "1403/04/22", AMOUNT]]).questions == {}


@pytest.mark.parametrize(("payer", "days"), [("آوای کارون", 1), ("رایان دز", 0)])
def test_reversed_dues_are_asked_about(desk, payer, days):
    build_dues.switch_on()
    build_firms.firm("آوای کارون")
    build_firms.firm("رایان دز")
    build_dues.fees()
    heads = ["عضو", "تاریخ", "مبلغ (ریال)", "شماره پیگیری"]
    first = ["آوای کارون", jalali(NOW.date() - dt.timedelta(days)), 1_500_000, "" if days else "7701"]
    Wizard(desk, "dues", [heads, first]).write()
    rows = [heads, [payer, jalali(NOW.date()), 1_500_000, "7701"]]
    assert subjects(Wizard(desk, "dues", rows)) == {"same"}

    reverse_payment(payment=dues.Payment.objects.get(), reason="The bank returned it.", by=get_user(desk))

    assert subjects(Wizard(desk, "dues", rows)) == {"earlier"}


def test_recorded_transfer_needs_no_line(desk):
    settle(upload(desk, TRANSFER), word="103").write()
    assert Payment.objects.get().note == "140304160077؛ انتقال پایا"

    again = upload(desk, TRANSFER)

    assert again.questions == {}
    assert "This payment is already recorded." in again.text()


def test_typed_reference_needs_no_line(desk):
    type_payment(note="سند ۴۱۲", line=103)

    wizard = Wizard(desk, "payments", [[*HEADS, "شماره سند"], [3, "1403/04/15", AMOUNT, "412"]])

    assert wizard.questions == {}
    assert wizard.form("write") is None


@pytest.mark.parametrize(("column", "value"), [(0, "1403/04/17"), (2, "140304160078"), (2, ""), (3, AMOUNT + 1)])
def test_another_transfer_needs_its_line(desk, column, value):
    settle(upload(desk, TRANSFER), word="103").write()
    row = [value if at == column else cell for at, cell in enumerate(TRANSFER)]

    assert subjects(upload(desk, row)) == {"word"}


def test_reference_on_two_lines_is_asked_about(desk):
    type_payment(note="412", line=103)
    type_payment(note="412", line=7)

    assert subjects(Wizard(desk, "payments", [[*HEADS, "شماره سند"], [3, "1403/04/15", AMOUNT, "412"]])) == {"word"}


def test_voucher_of_another_plan_is_asked_about(desk):
    type_payment(note="412")

    assert subjects(Wizard(desk, "payments", [[*HEADS, "شماره سند"], [3, "1403/04/15", AMOUNT, "412"]])) == {"word"}


@pytest.mark.parametrize(("text", "asked"), [("پایا، کد پیگیری ۷۷۰۱", set()), ("از حساب 0105566778899", {"word"})])
def test_description_must_call_it_a_reference(desk, text, asked):
    row = ["1403/04/16", text, "", AMOUNT, ""]
    settle(upload(desk, row), word="103").write()

    assert subjects(upload(desk, row)) == asked


def test_reversed_transfer_needs_its_line(desk):
    settle(upload(desk, TRANSFER), word="103").write()
    reverse(desk, Payment.objects.get())

    assert subjects(upload(desk, TRANSFER)) == {"word"}


def test_rials_need_no_example(desk):
    notes = Wizard(desk, "payments", [HEADS, [7, "1403/04/16", AMOUNT]]).items("notes")

    assert "Amounts under “مبلغ (ریال)” are read as rials." in notes


def test_withdrawn_learner_in_another_spelling(desk):
    learner = build_trainings.learner("سارا کریمی", email=None, mobile="+989161112233")
    enrolment = build_trainings.enrolment(Course.objects.get(), learner)
    rows = [["نام", "موبایل"], ["خانم کریمی", "09161112233"]]
    assert Wizard(desk, "people", rows).questions == {}

    withdraw(enrolment=enrolment, by=get_user(desk))

    assert subjects(Wizard(desk, "people", rows)) == {"earlier"}


def test_repeat_of_a_rejected_firm(desk):
    rows = [["نام شرکت", "اندازه"], ["داده‌پردازان آوای کارون", "کوچک"], ["آوای کارون", "کوچک"]]
    settle(Wizard(desk, "firms", rows), similar="same").write()
    Firm.objects.update(state=Firm.State.REJECTED)

    again = Wizard(desk, "firms", rows)

    assert subjects(again) == {"earlier"}
