"""Public sums of dues move in batches, on the dues page, the handover page and in indicators."""

import datetime as dt
import re
from collections import defaultdict

import pytest
from django.urls import reverse

from actionplans.admin.editing.forms import RowForm
from actionplans.domain.amendments.snapshots import INDICATORS
from actionplans.domain.editing.workspace import Mode
from actionplans.registries import measures
from council.services.modules import switch_modules
from dues import services
from dues.models import PublishedPayment
from handover.models import Criterion
from members.services.merging import merge_firms
from ops.loading import dues as sample
from persian.jalali import to_gregorian, today
from post.tasks import clock
from tests.dues import build_dues
from tests.dues.conftest import signed_in
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.engines
EARLY = dt.date(2023, 1, 1)


@pytest.fixture
def charges(firm):
    """Twelve members owe 2,000,000 rials each."""
    firms = [firm, *(build_firms.firm(active_since=EARLY) for _number in range(11))]
    build_dues.fees(1404)
    return [build_dues.charge_of(one) for one in firms]


@pytest.fixture
def income(firm):
    return Criterion.objects.create(key="income", order=1, text="درآمد", weight=10, counted="dues-income")


@pytest.fixture
def received(client, income):
    """Runs the job, and gives the amount that a visitor reads. Every way out must agree on it."""

    def amount(pattern, address):
        found = re.search(pattern, client.get(address).text)
        return found and int(found[1].replace(",", ""))

    def read():
        clock.jobs()["publish dues totals"]()
        shown = amount(r"Received</dt>\s*<dd>\D*([\d,]+)", "/en/dues/")
        assert amount(r"Dues received, in rials:\D*([\d,]+)", "/en/handover/") == shown
        assert evidence(EARLY, today()) == shown
        return shown

    return read


def evidence(first, last):
    _head, rows = measures.find("dues-income").breakdown(None, first, last)
    return rows[0][0] if rows else None


def pay_each(charges, amount, **facts):
    return [build_dues.pay(charge, amount, **facts) for charge in charges]


def undo(payment):
    services.reverse_payment(payment=payment, reason="اشتباه", by=payment.recorded_by)


def test_the_sum_moves_only_for_five_members_at_a_time(client, firm, charges, received):
    pay_each([charges[0], *charges[:4]], 1000)
    services.waive(subject=charges[11], amount=5, reason="بخشودگی", by=build.user())
    assert received() is None

    build_dues.pay(charges[4], 1000)
    assert (received(), received()) == (6000, 6000)

    for charge in charges[5:9]:
        build_dues.pay(charge, 700)
        assert received() == 6000
    build_dues.pay(charges[0], 200)
    assert received() == 9000
    page = client.get("/en/dues/").text
    assert ("9 of 12 members" in page, firm.name in page, "24,000,000" in page) == (True, False, False)


def test_a_reversal_waits_for_a_batch_and_a_payment_entered_again_hides_nobody(charges, received):
    first = pay_each(charges[:6], 1000)
    assert received() == 6000

    undo(first[0])
    undo(first[1])
    build_dues.pay(charges[1], 1000)
    undo(build_dues.pay(charges[6], 50))
    pay_each(charges[7:10], 100)
    assert received() == 6000

    build_dues.pay(charges[10], 100)
    assert received() == 5400


def test_the_sum_is_rounded_and_refunds_lower_it_in_batches(charges, received, staff):
    pay_each(charges[:11], 1_234_567)
    for charge in charges[:5]:
        assert received() == 14_000_000
        services.change_charge(charge=charge, amount=0, reason="Exempt", by=staff)
        services.record_refund(subject=charge, amount=1_234_567, paid_on=today(), by=staff)

    assert received() == 7_400_000
    assert measures.find("paying-members").breakdown(None, EARLY, today())[1] == [[6]]


def test_nothing_is_shown_once_every_payment_is_reversed(charges, received):
    payments = pay_each(charges[:5], 1000)
    assert received() == 5000

    for payment in payments:
        undo(payment)
    assert received() is None


def test_the_page_hides_a_sum_that_reversals_left_to_fewer_than_five_payers(client, charges):
    payments = pay_each(charges[:6], 1111)
    services.publish_payments()
    for payment in payments[:5]:
        undo(payment)
    services.publish_payments()

    assert "1,100" not in client.get("/en/dues/").text


def test_any_period_holds_whole_batches_in_the_order_of_the_payments(charges, go_to):
    go_to(12, 20)
    days = [to_gregorian(1404, month, 1) for month in range(1, 13)]
    for charge, day in reversed(list(zip(charges, days, strict=True))):
        build_dues.pay(charge, 1000, paid_on=day)

    services.publish_payments()

    assert [evidence(day, day) for day in days] == [None] * 4 + [5000] + [None] * 6 + [7000]


def test_two_records_of_one_firm_are_one_member(firm, charges, received, staff):
    duplicate = build_firms.firm(active_since=EARLY, national_id=None, legal_kind="guild", licence_number="1234567")
    services.charge_new_members()
    pay_each([build_dues.charge_of(duplicate), *charges[:4]], 1000)
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    assert received() is None

    build_dues.pay(charges[4], 1000)
    assert received() == 6000


def test_neither_another_year_nor_sample_members_fill_a_batch(charges):
    samples = [build_firms.firm(active_since=EARLY, is_sample=True) for _number in range(5)]
    services.charge_new_members()
    build_dues.fees(1403)
    pay_each([*charges[:4], build_dues.charge_of(charges[4].firm, 1403)], 1000)
    pay_each([build_dues.charge_of(one) for one in samples], 7)

    services.publish_payments()
    assert evidence(EARLY, today()) == 35

    sample.remove_sample()
    assert not PublishedPayment.objects.exists()


def test_forms_offer_the_counts_of_dues_only_while_the_module_is_on(income, staff):
    client = signed_in(staff)

    def offered(name, *args):
        form = client.get(reverse(f"admin:handover_criterion_{name}", args=args)).context["adminform"].form
        return {key for key, _label in form.fields["counted"].choices} & {"dues-income", "paying-members"}

    assert offered("add") == {"dues-income", "paying-members"}
    switch_modules(choices={"dues": False}, by=None)
    assert (offered("add"), offered("change", income.pk)) == (set(), {"dues-income"})


def test_an_indicator_is_offered_no_count_of_a_module_that_is_off(firm):
    def offered(current):
        values = {"mode": Mode.DRAFT, "year": None, "row": defaultdict(lambda: None, measure=current)}
        return {key for key, _label in RowForm(kind=INDICATORS, key="1", **values).fields["measure"].choices}

    everything = offered("")
    switch_modules(choices={"dues": False, "jobs": False, "surveys": False}, by=None)

    assert everything - offered("dues-income") == {"paying-members", "jobs-added", "taken-on", "taken-on-from-courses"}
