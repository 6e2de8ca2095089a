"""Who is charged how much, and what the accountant gets."""

import datetime as dt
from importlib import import_module
from io import BytesIO
from types import SimpleNamespace

import openpyxl
import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import connection

from dues import services
from dues.domain.balances import joining_fees
from dues.models import Charge, Payment
from dues.notifications import send_reminders
from members.models import Firm, MembershipGap
from members.services.merging import merge_firms
from persian.jalali import to_gregorian, today
from post.models import Message
from tests.dues.build_dues import FEES, charge_of, fees, network, pay
from tests.dues.pages import account, account_page, open_page, use
from tests.members import build_firms
from tests.trainings import build_trainings

pytestmark = pytest.mark.usefixtures("english")


def edit_fees(user, schedule, **values):
    return open_page(user, "admin:dues_feeschedule_change", schedule.pk).form("small").submit(values)


def newcomer(**fields):
    firm = build_firms.firm(active_since=today(), **fields)
    services.charge_new_members()
    return charge_of(firm)


@pytest.mark.parametrize(("answer", "fee"), [("new", 2_000_000), ("all", 3_000_000)])
def test_a_new_yearly_fee_asks_whom_it_applies_to(staff, charge, answer, fee):
    Charge.objects.update(amount=None)
    asked = edit_fees(staff, charge.schedule, small=3_000_000)
    assert "already charged (1)" in asked.text

    asked.form("small").submit({"fee_applies_to": answer}).accepted()
    edit_fees(staff, charge.schedule, large=9_000_000, fee_applies_to="all").accepted()

    assert (account(charge).fee, newcomer().amount) == (fee, 3_000_000)


def test_the_network_chooses_what_a_firm_that_joins_in_the_tenth_month_owes(staff, charge, go_to):
    go_to(10, 30)
    late = newcomer()
    assert (late.amount, joining_fees()["small"].amount) == (2_000_000, 2_000_000)

    edit_fees(staff, charge.schedule, newcomers_pay="months", fee_applies_to="all").accepted()
    assert [account(one).fee for one in (charge, late, newcomer())] == [2_000_000, 500_000, 500_000]

    go_to(12, 1)
    assert joining_fees()["small"].amount == newcomer().amount == 166_666


def test_a_firm_that_rejoins_pays_from_that_month(firm, go_to):
    go_to(7, 1)
    MembershipGap.objects.create(firm=firm, left_on=to_gregorian(1403, 2, 1), rejoined_on=today())

    assert fees(1404, newcomers_pay="months").charges.get().amount == 1_000_000


def test_merging_into_a_newer_record_keeps_the_whole_years_debt(firm, staff, go_to):
    fees(1404, newcomers_pay="months")
    go_to(10, 1)
    late = newcomer()
    pay(late, 500_000)

    merge_firms(keep=late.firm, duplicate=firm, by=staff)

    assert list(Charge.objects.with_balance().values_list("firm", "balance")) == [(late.firm_id, 1_500_000)]


def test_former_members_are_charged_after_a_preview_and_never_reminded(firm, staff, go_to):
    unticked, earlier = (build_firms.firm(name, active_since=firm.active_since) for name in ("Unticked", "Earlier"))
    for one, year in [(earlier, 1402), (unticked, 1403), (firm, 1404)]:
        go_to(1, 20, year=year)
        open_page(staff, "admin:members_firm_standing", one.pk, "leave").form("reason").submit({"reason": "Asked"})
    values = FEES | {"year": 1403, "due_on": "1403/04/31", "network": network().pk, "confirms_charges": "on"}
    assert "were not charged" in open_page(staff, "admin:dues_feeschedule_add").form("year").submit(values).text

    form = open_page(staff, "admin:dues_add_charges", year=1403).form("firm")
    assert (set(form.values["firm"]), Charge.objects.count()) == ({str(firm.pk), str(unticked.pk)}, 0)
    for chosen in ([firm.pk], [firm.pk, earlier.pk, "x"]):
        form.submit({"act": "missing", "firm": chosen}).accepted()
    go_to(2, 25)
    send_reminders()

    assert list(Charge.objects.overdue().values_list("firm", "balance")) == [(firm.pk, 2_000_000)]
    assert not Message.objects.filter(key__startswith="dues.").exists()


def test_a_single_charge_is_added_once_and_keeps_its_typed_amount(firm, staff):
    schedule, other = fees(1403), build_firms.firm(active_since=today())
    page = open_page(staff, "admin:dues_add_charges")

    assert use(page, "single", firm=other.pk, amount=10**13 + 1).errors
    use(page, "single", firm=other.pk, amount=700).accepted()
    assert "already been charged" in use(page, "single", firm=other.pk).text
    edit_fees(staff, schedule, small=5, fee_applies_to="all").accepted()

    assert dict(Charge.objects.values_list("firm", "amount")) == {firm.pk: 5, other.pk: 700}
    applicant = build_firms.firm(state=Firm.State.APPLIED, active_since=None)
    with pytest.raises(ValidationError, match="present and former"):
        services.add_charge(schedule=schedule, firm=applicant, by=staff)


def test_a_lowered_fee_is_refunded_and_nobody_lowers_their_own(staff, treasurer, firm, charge):
    pay(charge, 2_000_000)
    build_firms.representative(firm, treasurer.user)
    with pytest.raises(ValidationError, match="someone else"):
        services.change_charge(charge=charge, amount=0, reason="Mine", by=treasurer.user)

    page = use(account_page(staff, charge), "fee", amount=1_500_000, reason="Left early").accepted()
    assert "Total: 500,000 rials" in open_page(treasurer.user, "admin:dues_refunds").text
    use(page, "refund").accepted()

    refund = Payment.objects.get(amount=-500_000)
    assert "Refunded to" in open_page(firm.person, "dues:receipt", refund.pk).text
    assert Message.objects.filter(key__startswith=f"dues.payment/{refund.pk}/", to=firm.person.email).exists()


@pytest.mark.parametrize(("name", "more"), [("pay", {"is_separate": "on"}), ("waive", {"reason": "Hardship"})])
def test_resending_an_earlier_form_records_nothing(staff, charge, name, more):
    first = account_page(staff, charge)
    use(use(first, name, amount=100, **more), name, amount=200, **more)

    assert "already been done" in use(first, name, amount=100, **more).text
    assert sorted(Payment.objects.values_list("amount", flat=True)) == [100, 200]


def test_a_refused_form_can_be_sent_again(staff, charge):
    page, other = account_page(staff, charge), pay(charge, 2_000_000)
    assert use(page, "pay", amount=100).errors
    services.reverse_payment(payment=other, reason="Mistake", by=staff)

    use(page, "pay", amount=100).accepted()

    assert account(charge).paid == 100


def test_upgrading_stores_the_fees_that_were_shown(charge):
    Charge.objects.update(amount=None)
    enrolment = build_trainings.enrolment(build_trainings.course(fee=900))

    migration = import_module("dues.migrations.0004_stored_fees_and_refunds")
    migration.store_fees(apps, SimpleNamespace(connection=connection))

    assert (account(charge).subject.amount, account(enrolment).subject.agreed_fee) == (2_000_000, 900)


def test_the_receipt_has_the_amount_in_words_the_payers_id_and_a_place_to_sign(firm, charge):
    text = open_page(firm.person, "dues:receipt", pay(charge, 1_250_000).pk).text

    for part in ("One million two hundred and fifty thousand rials", firm.national_id, "signature and stamp"):
        assert part in text


def test_the_exports_have_amounts_as_numbers_and_typed_text_as_text(facilitator, treasurer, charge, go_to):
    def cells(kind, first, user=facilitator, **query):
        book = openpyxl.load_workbook(BytesIO(open_page(user, "admin:dues_export", kind=kind, **query).content))
        assert "f" not in {cell.data_type for row in book.active for cell in row}
        return [row[first:] for row in book.active.values if any(row[1:])][1:]

    services.reverse_payment(payment=pay(charge, 7, paid_on=dt.date(2025, 3, 1)), reason="Mistake", by=facilitator)
    pay(charge, 1000, reference="=1+1")
    services.change_charge(charge=charge, amount=600, reason="Board", by=facilitator)
    services.record_refund(subject=charge, amount=300, paid_on=today(), reference="007", by=facilitator)
    pay(build_trainings.enrolment(build_trainings.course(fee=900, is_sample=True)), 50)
    dues, course_fee = (600, 1000, 300, 0, 0, 100, 0), (900, 50, 0, 0, 0, 0, 850)

    assert (cells("charges", 5), cells("charges", 5, treasurer.user)) == ([dues, course_fee], [dues])
    assert cells("payments", 6, treasurer.user) == [(None, 0, 7, "Mistake"), ("=1+1", 1000, 0, None)]
    assert cells("payments", 7, year=1404) == [(1000, 0, None), (50, 0, None)]
    assert (cells("refunds", 6), cells("arrears", 5)) == ([("007", 300, 0, None)], [])
    assert [row[0].endswith("(sample)") for row in cells("charges", 3)] == [False, True]
    go_to(6, 1)
    assert (cells("arrears", 5), cells("arrears", 5, year=1403)) == ([course_fee], [])
    for year in ("x", "9999", "0"):
        assert open_page(facilitator, "admin:dues_export", kind="charges", year=year).status == 422
