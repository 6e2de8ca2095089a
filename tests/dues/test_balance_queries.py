"""Balances of many charges at once."""

import datetime as dt

import pytest
from django.db import connection

from dues.domain.balances import overpaid_enrolments, unsettled_counts
from dues.models import Charge
from tests.dues import build_dues
from tests.members import build_firms
from tests.trainings import build_trainings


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


@pytest.mark.sqlite
def test_analysed_accounts_use_their_index(firm):
    """A restore analyses the database, in which hardly any row is merged or replaced."""
    course = build_trainings.course(seats=30)
    for _row in range(30):
        build_trainings.enrolment(course)
        build_firms.firm()
    build_dues.fees(1404)
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE dues_charge")
        cursor.execute("ANALYZE trainings_enrolment")
        charges = Charge.objects.with_balance().explain()
        enrolments = overpaid_enrolments().explain()
        cursor.execute("DELETE FROM sqlite_stat1")
        cursor.execute("ANALYZE sqlite_master")  # later tests plan without these statistics
    assert "SCAN U0" not in charges
    assert "(replaced_by_id=?)" in enrolments
