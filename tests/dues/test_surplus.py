"""Money above the balance."""

import pytest

from dues import services
from dues.domain.balances import public_totals
from dues.models import Payment, Receipt
from persian.jalali import today
from tests.dues.build_dues import charge_of, fees, pay
from tests.dues.pages import account, account_page, choose_split, open_page, radios, use
from tests.members import build_firms
from tests.trainings import build_trainings

pytestmark = pytest.mark.usefixtures("english")
FEE = "Dues for 1404: 2,000,000 rials"


def test_surplus_pays_other_debts_first(treasurer, firm, charge):
    fees(1403, small=600_000)
    build_trainings.enrolment(build_trainings.course(fee=900), firm=firm)
    both = f"{FEE} + Dues for 1403: 600,000 rials + Course fees: 900 rials + Credit: 399,100 rials"
    asked = use(account_page(treasurer.user, charge), "pay", amount=3_000_000)
    assert list(radios(asked, "pay")) == [both, "Keep the rest as credit: 1,000,000 rials"]
    assert not Payment.objects.exists()

    choose_split(asked, "pay", both).accepted()

    assert account(charge).credit == 399_100
    assert account(charge_of(firm, 1403)).balance == 0


def test_answer_holds_for_one_amount(staff, charge):
    asked = use(account_page(staff, charge), "pay", amount=3_000_000)
    (answer,) = radios(asked, "pay").values()

    assert use(asked, "pay", amount=30_000_000, split=answer["pay-split"]).errors
    assert not Payment.objects.exists()


def test_second_payment_becomes_a_refund(staff, charge):
    pay(charge, 2_000_000)
    asked = use(use(account_page(staff, charge), "pay", amount=2_000_000), "pay", is_separate="on")

    choose_split(asked, "pay", "Credit: 2,000,000 rials").accepted()

    assert account(charge).credit == 2_000_000


def test_tick_covers_only_the_shown_surplus(firm, charge):
    values = {"form": "year1404", "year1404-amount": 3_000_000, "year1404-reference": "5"}
    asked = open_page(firm.person, "dues:firm", firm.tracking_code).form("year1404-amount").submit(values)
    changed = values | {"year1404-amount": 30_000_000, "year1404-allows_surplus": "on"}

    assert asked.form("year1404-allows_surplus").submit(changed).errors
    assert not Receipt.objects.exists()


def test_member_sends_receipt_above_balance(staff, firm, charge):
    values = {"form": "year1404", "year1404-amount": 3_000_000, "year1404-reference": "5"}
    asked = open_page(firm.person, "dues:firm", firm.tracking_code).form("year1404-amount").submit(values)
    asked.form("year1404-allows_surplus").submit(values | {"year1404-allows_surplus": "on"}).accepted()
    page, name = account_page(staff, charge), f"split{Receipt.objects.get().pk}"
    assert use(page, name).errors

    choose_split(page, name, f"{FEE} + Credit: 1,000,000 rials").accepted()

    assert Receipt.objects.get().payment.amount == 3_000_000


def test_public_total_omits_surplus(staff, firm):
    firms = [firm, *(build_firms.firm(active_since=firm.active_since) for _number in range(4))]
    fees(1404)
    for one in firms:
        Payment.objects.create(charge=charge_of(one), amount=3_000_000, paid_on=today(), recorded_by=staff)
    services.publish_payments()
    assert public_totals()[0].received == 10_000_000

    for one in firms:
        services.record_refund(subject=charge_of(one), amount=400_000, paid_on=today(), by=staff)
    services.publish_payments()
    assert public_totals()[0].received == 10_000_000

    for one in firms:
        services.change_charge(charge=charge_of(one), amount=9_000_000, reason="Larger", by=staff)
    services.publish_payments()
    assert public_totals()[0].received == 13_000_000


def test_receipt_names_the_refund(staff, charge):
    payment = pay(charge, 1000)
    services.change_charge(charge=charge, amount=0, reason="Exempt", by=staff)
    refund = services.record_refund(subject=charge, amount=700, paid_on=today(), by=staff)
    assert "Refunded since 700 rials" in open_page(staff, "dues:receipt", payment.pk).text

    services.reverse_payment(payment=refund, reason="Mistake", by=staff)
    assert "Refunded since" not in open_page(staff, "dues:receipt", payment.pk).text
