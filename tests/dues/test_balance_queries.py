"""Balances of many charges at once."""

import datetime as dt

import pytest

from dues.domain.balances import unsettled_counts
from dues.models import Charge
from tests.dues import build_dues
from tests.members import build_firms


def test_counts_separate_credits_from_arrears(firm, go_to):
    settled, overpaid, partial = (build_firms.firm(active_since=dt.date(2023, 1, 1)) for _firm in range(3))
    build_dues.fees(1404)
    for payer, amount in ((settled, 2_000_000), (overpaid, 2_000_000), (partial, 1_000_000)):
        build_dues.pay(build_dues.charge_of(payer), amount)
    Charge.objects.filter(firm=overpaid).update(amount=500_000)
    assert unsettled_counts() == (1, 0)
    go_to(10, 1)
    assert unsettled_counts() == (1, 2)


@pytest.mark.sqlite
def test_balances_scan_no_table(db):
    assert "SCAN" not in Charge.objects.with_balance().order_by().explain()
