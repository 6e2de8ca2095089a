"""Saving a fee creates no debt unasked, and a year of suspension is not owed. Today is 20 Farvardin 1404."""

import pytest

from dues import services
from dues.models import Charge, FeeSchedule
from filing.data_checks import open_findings
from members.models import Firm, FirmReview
from members.services import corrections, leaving, suspension
from members.services.merging import merge_firms
from persian.jalali import to_gregorian, today
from tests.dues.build_dues import FEES, charge_of, fees, network, pay
from tests.dues.pages import account_page, open_page
from tests.members import build_firms

pytestmark = pytest.mark.usefixtures("english")
CHECK = "dues.suspended-charges"
AUTUMN_1402 = to_gregorian(1402, 7, 1)
ALL = {"act": "missing"}


def add_member(name="Dez"):
    return build_firms.firm(name, active_since=to_gregorian(1401, 1, 1))


def suspend_for_1403(firm, staff, *, lifted_on=None):
    suspension.suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=AUTUMN_1402)
    suspension.resume_firm(firm=firm, by=staff, reason="Paid", lifted_on=lifted_on)


def submit_new_fee(staff, year, **more):
    values = FEES | more | {"year": year, "due_on": f"{year}/04/31", "network": network().pk}
    return open_page(staff, "admin:dues_feeschedule_add").form("year").submit(values)


def confirm(page, **values):
    return page.form("year").submit(values | {"confirms_charges": "on"})


@pytest.fixture
def wrong_charge(firm, staff):
    suspend_for_1403(firm, staff)
    return services.add_charge(schedule=fees(1403), firm=firm, by=staff)


@pytest.mark.parametrize("year", [1403, 1404])
def test_saving_a_fee_charges_nobody(firm, staff, year):
    schedule = fees(year)
    Charge.objects.update(amount=0, months=0)
    add_member()

    page = open_page(staff, "admin:dues_feeschedule_change", schedule.pk)
    page.form("small").submit({"instructions": "Bank Melli"}).accepted()

    assert list(Charge.objects.values_list("firm", "amount")) == [(firm.pk, 0)]


def test_new_fee_shows_count_and_total(firm, staff):
    add_member()

    asked = submit_new_fee(staff, 1403)
    assert "Charge the active members now: 2, for 4,000,000 rials in total" in asked.text
    assert not FeeSchedule.objects.exists()

    confirm(asked).accepted()
    assert list(Charge.objects.values_list("amount", flat=True)) == [2_000_000, 2_000_000]


def test_tick_confirms_only_shown_amounts(firm, staff):
    asked = confirm(submit_new_fee(staff, 1403), small=20_000_000)
    assert "1, for 20,000,000 rials" in asked.text

    add_member()
    assert "2, for 40,000,000 rials" in confirm(asked).text
    assert not Charge.objects.exists()


def test_next_years_fee_waits(firm, staff):
    asked = submit_new_fee(staff, 1405)
    assert "when the year begins: today 1, for 2,000,000 rials" in asked.text

    confirm(asked).accepted()
    assert FeeSchedule.objects.exists()
    assert not Charge.objects.exists()


def test_added_charges_are_those_shown(firm, staff):
    fees(1403)
    first = add_member("First")
    add_member("Second")
    page = open_page(staff, "admin:dues_add_charges")
    assert "Members in this list: 2, for 4,000,000 rials in total." in page.text
    FeeSchedule.objects.update(small=3_000_000)

    refused = page.form("firm").submit(ALL | {"firm": [first.pk]})
    assert "The amounts have changed" in refused.text
    assert Charge.objects.count() == 1

    refused.form("firm").submit(ALL).accepted()
    assert dict(Charge.objects.values_list("firm", "amount")) == {firm.pk: 2_000_000, first.pk: 3_000_000}


@pytest.mark.parametrize(("lifted_on", "count"), [(to_gregorian(1404, 1, 1), 0), (to_gregorian(1403, 12, 30), 1)])
def test_year_of_suspension_is_not_charged(firm, staff, lifted_on, count):
    suspend_for_1403(firm, staff, lifted_on=lifted_on)

    submit_new_fee(staff, 1403, confirms_charges="on").accepted()

    assert Charge.objects.count() == count
    assert "Every member of that year has been charged" in open_page(staff, "admin:dues_add_charges").text


def test_undone_departure_spares_suspended_year(firm, staff):
    suspension.suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=AUTUMN_1402)
    leaving.leave_cluster(firm=firm, by=staff, left_on=to_gregorian(1402, 8, 1))
    fees(1403)

    leaving.reinstate_firm(firm=firm, by=staff, reason="Mistake")

    assert not Charge.objects.exists()


def test_joining_date_revives_no_suspended_year(firm, staff):
    fees(1403)
    pay(charge_of(firm, 1403), 1000)
    suspend_for_1403(firm, staff)

    corrections.correct_joining_date(firm=firm, joined_on=to_gregorian(1400, 1, 1), by=staff, reason="Misread")

    assert charge_of(firm, 1403).amount == 0


def test_readmission_ends_a_suspension(firm, staff):
    suspension.suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=AUTUMN_1402)
    FirmReview.objects.create(firm=firm, round=2, act=FirmReview.Act.APPROVED)
    Firm.objects.update(state=Firm.State.ACTIVE)

    assert fees(1404).charges.count() == 1


def test_merge_carries_a_suspension(firm, staff, go_to):
    go_to(7, 1, year=1402)
    duplicate = add_member()
    suspension.suspend_firm(firm=duplicate, by=staff, reason="Debts")
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    go_to(1, 20)
    fees(1403)

    assert "Every member of that year has been charged" in open_page(staff, "admin:dues_add_charges").text
    assert suspension.find_last_suspension(firm) is None


def test_stored_charge_is_reviewed_and_deleted(wrong_charge, staff):
    services.add_charge(schedule=wrong_charge.schedule, firm=add_member(), by=staff)
    [finding] = open_findings(CHECK)
    assert "was suspended throughout 1403, but is charged 2,000,000 rials" in finding.problem
    page = account_page(staff, wrong_charge)
    assert "suspended for the whole year" in page.text
    assert "Delete: entered by mistake" in page.text

    open_page(staff, "admin:dues_charge_mistake", wrong_charge.pk).form("why").submit({"why": "Suspended"}).accepted()

    assert not Charge.objects.filter(pk=wrong_charge.pk).exists()
    assert open_findings(CHECK) == []


def test_typed_fee_is_not_reviewed(wrong_charge, staff):
    services.change_charge(charge=wrong_charge, amount=500, reason="Board", by=staff)
    assert open_findings(CHECK) == []


def test_waived_fee_is_not_reviewed(wrong_charge, staff):
    services.waive(subject=wrong_charge, amount=2_000_000, reason="Board", by=staff)
    assert open_findings(CHECK) == []


def test_short_suspension_is_not_reviewed(charge, firm, staff):
    suspension.suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=today())
    assert open_findings(CHECK) == []
