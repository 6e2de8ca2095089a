"""Fees, payments, waivers, reversals and bank receipts, through the pages."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import DatabaseError, transaction
from django.urls import reverse
from django.utils import timezone

from accounts.domain import roles
from council.services.modules import switch_modules
from dues import services
from dues.domain.balances import account_of
from dues.models import Charge, FeeSchedule, Payment, Receipt
from filing.models import StateChange
from members.models import Firm
from members.services.merging import merge_firms
from tests.dues import build_dues
from tests.dues.conftest import signed_in
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.support.papers import PDF
from tests.trainings import build_trainings

EARLY = dt.date(2023, 1, 1)


def page_of(charge):
    return reverse("admin:dues_charge_change", args=[charge.pk])


def act(client, address, name, **fields):
    return client.post(address, {"act": name} | {f"{name}-{field}": value for field, value in fields.items()})


def send(client, firm, **fields):
    values = {"amount": "500000", "paid_on": "1404/01/19", "reference": "12345"} | fields
    data = {"form": "year1404"} | {f"year1404-{field}": value for field, value in values.items()}
    return client.post(reverse("dues:firm", args=[firm.tracking_code]), data)


def balance(subject):
    return account_of(type(subject).objects.get(pk=subject.pk)).balance


def errors(response):
    assert response.status_code == 422
    forms = [response.context.get(name) for name in ("pay_form", "waiver_form")]
    forms += [year["form"] for year in response.context.get("years") or []]
    return sorted(field for form in forms if form is not None for field in form.errors)


def test_setting_the_fee_charges_each_member_by_size(treasurer, firm):
    large = build_firms.firm(size="large", active_since=EARLY)
    build_firms.firm(state=Firm.State.APPLIED)
    data = {"year": "۱۴۰۴", "due_on": "1404/04/31", "network": build_dues.network().pk, **build_dues.FEES}
    address = reverse("admin:dues_feeschedule_add")
    form = treasurer.get(address).context["adminform"].form
    hidden = {field.name: field.value() or "" for field in form.hidden_fields()}

    assert treasurer.post(address, hidden | data | {"due_on": "1405/01/10"}).context["errors"]
    assert treasurer.post(address, hidden | data | {"year": "1430", "due_on": "1430/01/10"}).context["errors"]
    submit_form(treasurer, address, data | {"confirms_charges": "on"}).accepted()

    fees = {row.firm_id: row.fee for row in Charge.objects.with_balance()}
    assert fees == {firm.pk: 2_000_000, large.pk: 8_000_000}


def test_next_years_fee_is_charged_when_that_year_begins_and_a_newcomer_gets_thirty_days(charge, go_to):
    build_dues.fees(1405)
    go_to(10, 1)
    newcomer = build_firms.firm(active_since=dt.date(2025, 12, 20))
    services.charge_new_members()
    assert list(Charge.objects.overdue()) == [charge]
    assert (Charge.objects.count(), build_dues.charge_of(newcomer).due_on) == (2, dt.date(2026, 1, 21))

    go_to(1, 1, year=1405)
    services.charge_new_members()
    services.charge_new_members()
    assert Charge.objects.filter(schedule__year=1405).count() == 2


def test_a_part_payment_a_waiver_and_a_reversal_move_the_balance(treasurer, charge):
    page = page_of(charge)
    act(treasurer, page, "pay", amount="۸۰۰٬۰۰۰", paid_on="1404/01/15")
    act(treasurer, page, "waive", amount="200000", reason="تصمیم هیئت‌مدیره")
    assert balance(charge) == 1_000_000

    paid = Payment.objects.get(is_waiver=False)
    for _twice in range(2):
        assert act(treasurer, page, f"reverse{paid.pk}", reason="اشتباه").status_code == 302
    assert (balance(charge), Charge.objects.with_balance().get().balance) == (1_800_000, 1_800_000)
    assert "دیگر معتبر نیست" in treasurer.get(reverse("dues:receipt", args=[paid.pk])).text


@pytest.mark.parametrize(
    ("fields", "wrong"),
    [({"amount": "1999001"}, "split"), ({"paid_on": "1404/01/21"}, "paid_on"), ({"reference": "۷۷ 1"}, "is_separate")],
)
def test_a_wrong_payment_is_refused_at_its_field(treasurer, charge, fields, wrong):
    build_dues.pay(charge, 1000, reference="771")

    response = act(treasurer, page_of(charge), "pay", **{"amount": "5", "paid_on": "1404/01/15"} | fields)

    assert (errors(response), Payment.objects.count()) == ([wrong], 1)


def test_a_date_long_before_the_year_or_the_course_is_refused(treasurer, member, firm, charge, facilitator):
    assert errors(send(member, firm, paid_on="1403/01/19")) == ["paid_on"]
    assert errors(act(treasurer, page_of(charge), "pay", amount="5", paid_on="1403/09/30")) == ["paid_on"]
    assert act(treasurer, page_of(charge), "pay", amount="5", paid_on="1403/10/01").status_code == 302

    enrolment = build_trainings.enrolment(build_trainings.course(fee=900_000))
    page, staff = reverse("admin:dues_enrolment", args=[enrolment.pk]), signed_in(facilitator)
    assert errors(act(staff, page, "pay", amount="5", paid_on="1403/01/19")) == ["paid_on"]
    type(enrolment.course).objects.update(starts_on=dt.date(2024, 4, 10))
    assert act(staff, page, "pay", amount="5", paid_on="1403/01/19").status_code == 302


def test_a_treasurer_waives_the_dues_of_their_own_firm_only_if_nobody_else_can(treasurer, firm, charge):
    other = build.user(is_staff=True)
    other.groups.add(Group.objects.get(name=roles.TREASURER))
    assert treasurer.get(page_of(charge)).context["waiver_form"] is not None
    build_firms.representative(firm, treasurer.user)

    page = treasurer.get(page_of(charge))
    assert (page.context["waiver_form"], "باید شخص دیگری" in page.text) == (None, True)
    response = act(treasurer, page_of(charge), "waive", amount="5", reason="خودم")
    assert (errors(response), balance(charge)) == (["__all__"], 2_000_000)

    build_firms.representative(firm, other)
    act(treasurer, page_of(charge), "waive", amount="5", reason="خودم")
    assert balance(charge) == 1_999_995


def test_what_a_treasurer_enters_for_their_own_firm_stays_marked(treasurer, member, firm, charge):
    page, mark = page_of(charge), "توسط نماینده خود عضو"
    act(treasurer, page, "pay", amount="1", paid_on="1404/01/15")
    office = firm.representatives.create(user=treasurer.user, joined_at=timezone.now())
    send(member, firm)
    act(treasurer, page, f"confirm{Receipt.objects.get().pk}")
    act(treasurer, page, "pay", amount="2", paid_on="1404/01/15")
    firm.representatives.filter(pk=office.pk).update(left_at=timezone.now())
    act(treasurer, page, "pay", amount="3", paid_on="1404/01/15")

    listed = treasurer.get(reverse("admin:dues_payment_changelist"), {"recorded": "own"}).context["cl"].result_list

    assert (sorted(row.amount for row in listed), treasurer.get(page).text.count(mark)) == ([2, 500_000], 2)


def test_a_receipt_that_no_longer_fits_says_why_instead_of_offering_to_confirm(treasurer, member, firm, charge):
    send(member, firm)
    other = build_dues.pay(charge, 1_600_000)
    assert ('value="confirm' in (page := treasurer.get(page_of(charge)).text), 'value="split' in page) == (False, True)

    services.reverse_payment(payment=other, reason="اشتباه", by=treasurer.user)
    build_dues.pay(charge, 500_000, reference="12345")
    assert 'value="confirm' in treasurer.get(page_of(charge)).text


def test_a_payment_typed_while_somebody_else_settled_the_account_is_not_lost(treasurer, charge):
    build_dues.pay(charge, 2_000_000)

    response = act(treasurer, page_of(charge), "pay", amount="5", paid_on="1404/01/15", reference="typed-9")

    assert (errors(response), "typed-9" in response.text) == (["split"], True)


@pytest.mark.engines
def test_the_database_refuses_to_edit_a_payment(charge):
    payment = build_dues.pay(charge, 1000)
    payment.amount = 2000

    with pytest.raises(DatabaseError), transaction.atomic():
        payment.save()


def test_a_corrected_fee_or_size_changes_the_balance(treasurer, charge, firm):
    build_dues.pay(charge, 1_500_000)
    FeeSchedule.objects.update(small=3_000_000)
    services.put_fees_in_force(schedule=FeeSchedule.objects.get(), by=None)
    assert balance(charge) == 1_500_000

    Firm.objects.filter(pk=firm.pk).update(size="micro")
    act(treasurer, page_of(charge), "resize")
    assert treasurer.get(page_of(charge)).context["account"].credit == 500_000


def test_a_receipt_counts_once_and_only_when_confirmed(member, treasurer, firm, charge):
    assert send(member, firm, upload=SimpleUploadedFile("fish.pdf", PDF)).status_code == 302
    assert errors(send(member, firm, reference="۱۲۳۴۵", amount="7")) == ["is_separate"]
    assert errors(send(member, firm, reference="9", upload=SimpleUploadedFile("again.pdf", PDF))) == ["__all__"]
    assert errors(send(member, firm, reference="", amount="7")) == ["reference"]
    assert errors(send(member, firm, reference="9", amount="1500001")) == ["amount"]
    assert balance(charge) == 2_000_000

    for _twice in range(2):
        act(treasurer, page_of(charge), f"confirm{Receipt.objects.get().pk}")
    assert balance(charge) == 1_500_000
    assert errors(send(member, firm)) == ["__all__"]


def test_a_receipt_for_a_payment_that_was_entered_by_hand_adds_nothing(member, treasurer, firm, charge):
    send(member, firm)
    payment = build_dues.pay(charge, 500_000, paid_on=dt.date(2025, 4, 8))

    act(treasurer, page_of(charge), f"confirm{Receipt.objects.get().pk}")

    assert (Receipt.objects.get().payment, balance(charge)) == (payment, 1_500_000)


def test_a_rejected_or_withdrawn_receipt_can_be_sent_again_and_never_confirmed(member, treasurer, firm, charge):
    send(member, firm)
    act(treasurer, page_of(charge), f"reject{Receipt.objects.get().pk}", reason="واریز نشده است")
    assert "واریز نشده است" in member.get(reverse("dues:firm", args=[firm.tracking_code])).text
    send(member, firm)
    member.post(reverse("dues:withdraw", args=[firm.tracking_code, Receipt.objects.pending().get().pk]))

    for receipt in Receipt.objects.all():
        act(treasurer, page_of(charge), f"confirm{receipt.pk}")

    assert sorted(Receipt.objects.values_list("state", flat=True)) == ["rejected", "withdrawn"]
    assert balance(charge) == 2_000_000


def test_another_firm_and_a_former_colleague_see_nothing(member, firm, charge):
    send(member, firm, upload=SimpleUploadedFile("fish.pdf", PDF))
    receipt, payment = Receipt.objects.get(), build_dues.pay(charge, 1000)
    pages = [
        reverse("dues:firm", args=[firm.tracking_code]),
        reverse("dues:receipt", args=[payment.pk]),
        reverse("filing:file", args=[receipt.file_id]),
    ]
    other = build_firms.representative()
    stranger = signed_in(other.user)

    assert [member.get(page).status_code for page in pages[:2]] == [200] * 2
    assert member.get(pages[2]).getvalue() == PDF
    assert [stranger.get(page).status_code for page in pages] == [404] * 3
    assert stranger.post(reverse("dues:withdraw", args=[other.firm.tracking_code, receipt.pk])).status_code == 404
    firm.representatives.update(left_at=dt.datetime(2025, 1, 1, tzinfo=dt.UTC))
    assert [member.get(page).status_code for page in pages] == [404] * 3


def test_an_administrator_sees_who_sent_a_receipt_but_neither_its_amount_nor_its_file(member, firm, charge):
    send(member, firm, amount="765432", upload=SimpleUploadedFile("fish.pdf", PDF))
    user = build.user(is_staff=True)
    user.groups.add(Group.objects.get(name=roles.ADMINISTRATOR))
    client, entry = signed_in(user), StateChange.objects.get(model="dues.receipt")

    page = client.get(reverse("admin:filing_statechange_change", args=[entry.pk])).text

    assert (firm.person.full_name in page, "۷۶۵٬۴۳۲" in page, "765432" in page) == (True, False, False)
    closed = [page_of(charge), reverse("filing:file", args=[Receipt.objects.get().file_id])]
    assert [client.get(address).status_code for address in closed] == [403, 404]


def test_merged_records_owe_the_fee_once_and_keep_both_payments(firm, staff, member):
    duplicate = build_firms.firm(active_since=EARLY, national_id=None, legal_kind="guild", licence_number="1234567")
    build_dues.fees(1404)
    payments = [build_dues.pay(build_dues.charge_of(one), 600_000) for one in (firm, duplicate)]

    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    services.charge_new_members()

    assert [(row.firm_id, row.balance) for row in Charge.objects.with_balance()] == [(firm.pk, 800_000)]
    assert member.get(reverse("dues:receipt", args=[payments[1].pk])).status_code == 200
    services.reverse_payment(payment=Payment.objects.get(pk=payments[1].pk), reason="دو بار", by=staff)
    assert balance(build_dues.charge_of(firm)) == 1_400_000


def test_a_course_fee_has_the_same_record_and_is_overpaid_once_the_learner_withdraws(firm, facilitator, treasurer):
    enrolment = build_trainings.enrolment(build_trainings.course(fee=900_000))
    page, staff = reverse("admin:dues_enrolment", args=[enrolment.pk]), signed_in(facilitator)

    act(staff, page, "pay", amount="400000", paid_on="1404/01/20")
    assert balance(enrolment) == 500_000
    assert staff.get(reverse("admin:dues_course_list")).context["courses"].get().received == 400_000
    assert treasurer.get(page).status_code == 403
    tab, dues = reverse("admin:dues_course_list"), reverse("admin:dues_charge_changelist")
    assert [tab in client.get(dues).text for client in (staff, treasurer)] == [True, False]
    assert treasurer.get(reverse("admin:dues_payment_changelist")).context["cl"].result_count == 0

    type(enrolment).objects.update(state="withdrawn", ended_at=enrolment.enrolled_at)
    (account,) = staff.get(reverse("admin:dues_course", args=[enrolment.course_id])).context["accounts"]
    assert account.credit == 400_000


def test_the_treasurer_opens_every_list_and_finds_the_arrears(treasurer, member, firm, charge, go_to):
    send(member, firm)
    build_dues.pay(charge, 1000)
    lists = [reverse(f"admin:dues_{name}_changelist") for name in ("charge", "receipt", "payment", "feeschedule")]
    assert [treasurer.get(page).status_code for page in ["/admin/", *lists]] == [200] * 5
    assert treasurer.get(lists[0], {"status": "overdue"}).context["cl"].result_count == 0

    go_to(5, 1)
    treasurer.force_login(treasurer.user)
    assert treasurer.get(lists[0], {"status": "overdue", "year": "1404"}).context["cl"].result_count == 1


def test_the_treasurer_is_not_told_that_there_are_no_plans(treasurer):
    assert "No approved plans yet" not in treasurer.get("/en/admin/").text


def test_dues_are_off_until_they_are_switched_on(db, client):
    build.cluster()
    build_dues.fees()
    assert "/dues/" not in client.get("/").text

    switch_modules(choices={"dues": True}, by=None)
    assert "/dues/" in client.get("/").text
