"""A member whose size is not recorded pays the fee of the smallest size, and its account says why."""

import pytest

from dues import services
from members.models import Firm
from tests.dues.build_dues import FEES, charge_of, fees, switch_on
from tests.dues.pages import account, account_page, open_page
from tests.members import build_firms

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
REASON = "the fee for the smallest size applies"
RESIZE = ("act", "resize")


def charged(size):
    switch_on()
    firm = build_firms.firm(size=size)
    fees()
    return charge_of(firm)


def test_account_says_why(staff):
    charge = charged("")
    text = account_page(staff, charge).text

    assert account(charge).fee == FEES["micro"]
    assert REASON in text
    assert "size not recorded" in text
    assert "under 10 people" not in text


def test_member_reads_the_reason():
    firm = charged("").firm

    assert REASON in open_page(build_firms.representative(firm).user, "dues:firm", firm.tracking_code).text


def test_micro_member_needs_no_reason(staff):
    assert REASON not in account_page(staff, charged("micro")).text


def test_typed_fee_needs_no_reason(staff):
    charge = charged("")

    services.change_charge(charge=charge, amount=5, reason="Agreed", by=staff)

    assert REASON not in account_page(staff, charge).text


def test_corrected_fee_reaches_the_member(staff):
    charge = charged("")
    form = open_page(staff, "admin:dues_feeschedule_change", charge.schedule_id).form("micro")

    form.submit({"micro": 700, "fee_applies_to": "all"}).accepted()

    assert account(charge).fee == 700


@pytest.mark.parametrize(("before", "after", "rate"), [("", "medium", "medium"), ("medium", "", "micro")])
def test_new_size_offers_recalculation(staff, before, after, rate):
    charge = charged(before)
    Firm.objects.update(size=after)

    page = account_page(staff, charge).form(button=RESIZE).submit({"act": "resize"})

    assert account(charge).fee == FEES[rate]
    assert (REASON in page.text) == (after == "")


def test_same_rate_needs_no_recalculation(staff):
    charge = charged("")
    Firm.objects.update(size="micro")

    assert account_page(staff, charge).find_form(button=RESIZE) is None
