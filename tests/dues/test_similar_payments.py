"""A typed payment or a member's receipt that resembles a recorded one is a question."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from dues import services
from dues.domain.balances import account_of
from dues.models import Receipt
from persian.jalali import today
from tests.dues import build_dues
from tests.support.forms import tick_of


def test_a_typed_payment_like_one_of_another_year_needs_a_tick(treasurer, firm, charge):
    build_dues.fees(1403)
    build_dues.pay(build_dues.charge_of(firm, 1403), 500_000, reference="11")
    page = reverse("admin:dues_charge_change", args=[charge.pk])
    data = {"act": "pay", "pay-amount": 500_000, "pay-paid_on": "1404/01/19", "pay-reference": "12"}

    assert "pay-is_separate" not in treasurer.get(page).text
    asked = treasurer.post(page, data)
    assert account_of(charge).paid == 0
    treasurer.post(page, data | {"pay-is_separate": tick_of(asked, "pay-is_separate")})
    assert account_of(charge).paid == 500_000


def test_tick_covers_only_the_shown_payment(treasurer, charge):
    for amount in (500_000, 600_000):
        build_dues.pay(charge, amount)
    page = reverse("admin:dues_charge_change", args=[charge.pk])
    data = {"act": "pay", "pay-amount": 500_000, "pay-paid_on": "1404/01/19"}
    tick = tick_of(treasurer.post(page, data), "pay-is_separate")

    again = treasurer.post(page, data | {"pay-amount": 600_000, "pay-is_separate": tick})

    assert tick_of(again, "pay-is_separate") != tick
    assert account_of(charge).paid == 1_100_000


def test_the_treasurer_decides_about_a_receipt_with_another_reference(treasurer, firm, charge, case):
    payment = build_dues.pay(charge, 500_000, reference="11")
    receipt = services.send_receipt(charge=charge, amount=500_000, paid_on=today(), reference="12", by=firm.person)
    page = reverse("admin:dues_charge_change", args=[charge.pk])
    text = treasurer.get(page).text
    outcomes = {"confirm": ("pending", 500_000), "attach": ("confirmed", 500_000), "separate": ("confirmed", 1_000_000)}

    assert [act for act in outcomes if f'value="{act}{receipt.pk}"' in text] == ["attach", "separate"]
    for act, expected in outcomes.items():
        with case(act=act):
            treasurer.post(page, {"act": f"{act}{receipt.pk}"})
            assert (Receipt.objects.get().state, account_of(charge).paid) == expected
    services.reverse_payment(payment=payment, reason="A mistake", by=treasurer.user)
    with pytest.raises(ValidationError):
        services.confirm_receipt(receipt=receipt, by=treasurer.user, is_separate=False)
