"""A statement pays back dues that are already recorded. The member owes 300 for 1403 and 400 for 1404."""

import datetime as dt

import pytest

from dues import services
from dues.importing.payments import UndoDuesPayments
from dues.models import Payment
from dues.services.surplus import offered_splits
from filing.models import ImportBatch
from persian.jalali import today
from spreadsheets.importing.undo import undo_import
from tests.dues.build_dues import charge_of, pay
from tests.dues.pages import account
from tests.dues.statements import LIST, ROW, told, written

HEADS = LIST + "واریز|برداشت"
TRANSFER = "کارون|1404/01/17|750|"


def choose_payment(wizard):
    choices = next(choices for name, choices in wizard.questions.items() if "refund" in name)
    return wizard.choose([*choices.values()][-1])


def balances(firm):
    return [account(charge_of(firm, year)).balance // 1000 for year in (1403, 1404)]


@pytest.fixture
def overpaid(upload, firm, treasurer):
    """One transfer of 750, three days ago. It settled both years, and left 50 as credit on the first part."""
    facts = {"amount": 750_000, "paid_on": today() - dt.timedelta(days=3)}
    splits = offered_splits(account(charge_of(firm)), user=treasurer.user, **facts)
    services.record_transfer(subject=charge_of(firm), split=next(iter(splits)), by=treasurer.user, **facts)
    assert balances(firm) == [0, -50]


@pytest.mark.parametrize("refunded", [10, 210])
def test_refund_is_entered_once(upload, firm, refunded):
    written(upload(LIST + "مبلغ", ROW + "210"))
    lines = [HEADS, ROW + "210|", f"{ROW}|{refunded}"]

    wizard = choose_payment(upload(*lines))
    assert f"It will owe {refunded},000 rials again." in wizard.text()
    assert written(wizard) == [(1403, -refunded)]
    assert balances(firm) == [90 + refunded, 400]
    assert not Payment.objects.exclude(reversal=None).exists()

    again = upload(*lines)
    assert not again.questions
    assert not again.items("warnings")
    assert "This refund is already recorded" in told(again)


def test_undoing_reverses_the_refund(upload, firm, treasurer):
    pay(charge_of(firm), 400_000)
    written(choose_payment(upload(HEADS, ROW + "400|", ROW + "|10")))

    undo_import(undo=UndoDuesPayments(), batch=ImportBatch.objects.get(), by=treasurer.user, reason="Wrong file")

    assert balances(firm) == [300, 0]


def test_credit_is_refunded_first(overpaid, upload):
    wizard = choose_payment(upload(HEADS, TRANSFER, ROW + "|50"))

    assert "It will owe" not in wizard.text()
    assert written(wizard) == [(1404, -50)]


def test_split_payment_is_refunded_whole(overpaid, upload, firm):
    lines = [HEADS, ROW + "|750", ROW + "700|"]

    written(choose_payment(upload(*lines)))

    assert balances(firm) == [0, 0]
    assert not upload(*lines).page.context["checked"].rows


def test_typed_refund_is_recognised(overpaid, upload, firm, treasurer):
    services.record_refund(subject=charge_of(firm), amount=50_000, paid_on=today(), by=treasurer.user)

    assert not upload(HEADS, TRANSFER, ROW + "|50").questions
    assert "A similar refund is already recorded" in upload(HEADS, TRANSFER, "کارون|1404/01/19||50").text()


def test_no_more_is_refunded_than_paid(overpaid, upload, firm, treasurer):
    services.record_refund(subject=charge_of(firm), amount=50_000, paid_on=today(), by=treasurer.user)

    wizard = choose_payment(upload(HEADS, TRANSFER, ROW + "|720"))

    assert "Only 700,000 rials of that payment can be refunded" in wizard.problems[0][2]


@pytest.mark.parametrize("day", ["", "1404/02/01"])
def test_refund_needs_a_past_date(overpaid, upload, day):
    wizard = choose_payment(upload(HEADS, TRANSFER, f"کارون|{day}||50"))

    assert "A refund needs its date" in wizard.problems[0][2]
