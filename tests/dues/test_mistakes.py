"""Ways back for yearly fees, charges, receipts and the fee of a learner who left."""

import pytest
from django.core.exceptions import ValidationError

from accounts.registries.mistakes import delete_mistake
from dues import services
from dues.domain.balances import overpaid_enrolments
from dues.hooks.panels import waiting_items
from dues.models import Charge, FeeSchedule, Payment, Receipt
from dues.notifications.message_kinds import DELETION, REJECTION, REOPENING, is_still_rejected
from dues.services.mistakes import delete_dues
from members.registries import membership_changes
from persian.jalali import to_gregorian, today
from post.models import Message
from tests.dues.build_dues import charge_of, fees, pay
from tests.dues.pages import account, account_page, open_page
from tests.trainings import build_trainings as make
from trainings.models import Enrolment
from trainings.services import courses, places, undo
from trainings.services.attendance import record_attendance
from trainings.services.mistakes import delete_course
from trainings.services.results import correct_result
from trainings.services.withdrawals import decide_fee

pytestmark = pytest.mark.usefixtures("english")
WHY = {"why": "A mistake"}


def confirm(user, name, *args, **values):
    return open_page(user, f"admin:{name}", *args).form("why").submit(WHY | values).accepted()


def send(charge, firm):
    return services.send_receipt(charge=charge, amount=500, paid_on=today(), reference="5", by=firm.person)


def set_joining_date(firm, day, by):
    firm.active_since = day
    firm.save()
    membership_changes.follow(firm, by)


@pytest.fixture
def place(firm):
    """Paid, on a course whose first two sessions have no marks."""
    row = make.enrolment(make.course("running", days=(-2, -1, 3), fee=900))
    pay(row, 900)
    return row


def test_yearly_fee_is_deleted(treasurer, charge):
    services.waive(subject=charge, amount=5, reason="Hardship", by=treasurer.user)

    confirm(treasurer.user, "dues_feeschedule_mistake", charge.schedule_id)

    assert not FeeSchedule.objects.exists()
    assert DELETION.check(Message.objects.get(kind_name=DELETION.name))


def test_money_refuses_deletion(staff, firm, charge, place):
    pay(charge, 700)
    send(charge, firm)

    text = open_page(staff, "admin:dues_feeschedule_mistake", charge.schedule_id).text

    assert "depend on it. Payments (1)" in text
    assert "depend on it. Bank receipts (1)" in text
    with pytest.raises(ValidationError, match="900 rials"):
        delete_course(course=place.course, by=staff, **WHY)


def test_only_added_charges_are_deleted(staff, treasurer, firm, charge):
    earlier = services.add_charge(schedule=fees(1400), firm=firm, by=staff)
    firm.representatives.create(user=treasurer.user)
    with pytest.raises(ValidationError, match="Every member"):
        delete_dues(row=charge, by=staff, **WHY)
    with pytest.raises(ValidationError, match="someone else"):
        delete_dues(row=earlier, by=treasurer.user, **WHY)

    confirm(staff, "dues_charge_mistake", earlier.pk)

    assert list(Charge.objects.all()) == [charge]


def test_deleted_firm_frees_its_places(staff, firm, charge):
    course = make.course(seats=1)
    places.enrol(course=course, learner=make.learner(added_by_firm=firm), firm=firm, door="staff")
    places.enrol(course=course, learner=make.learner(), door="staff")

    delete_mistake(firm, by=staff, **WHY)

    assert not Charge.objects.exists()
    assert course.enrolments.get().state == "offered"


def test_charges_follow_the_joining_date(staff, firm):
    for year in (1401, 1402, 1403):
        fees(year, newcomers_pay="months")
    pay(charge_of(firm, 1402), 700)

    set_joining_date(firm, to_gregorian(1403, 7, 1), staff)
    assert dict(Charge.objects.values_list("schedule__year", "amount")) == {1402: 0, 1403: 1_000_000}

    set_joining_date(firm, to_gregorian(1402, 1, 1), staff)
    assert dict(Charge.objects.values_list("schedule__year", "amount")) == {1402: 2_000_000, 1403: 2_000_000}


def test_own_joining_date_lowers_no_fee(staff, treasurer, firm):
    fees(1403, newcomers_pay="months")
    firm.representatives.create(user=staff)

    with pytest.raises(ValidationError, match="someone else"):
        set_joining_date(firm, to_gregorian(1403, 7, 1), staff)


def test_readmitted_member_is_charged_again(charge):
    Charge.objects.update(months=0, amount=0)

    services.charge_new_members()

    assert account(charge).fee == 2_000_000


def test_rejected_receipt_is_reopened(staff, firm, charge):
    receipt = send(charge, firm)
    services.reject_receipt(receipt=receipt, reason="Unknown", by=staff)

    confirm(staff, "dues_receipt_reopen", receipt.pk)

    assert Receipt.objects.get().state == "pending"
    assert not is_still_rejected(Message.objects.get(kind_name=REJECTION.name))
    assert Message.objects.filter(kind_name=REOPENING.name).exists()
    with pytest.raises(ValidationError, match="already"):
        services.reopen_receipt(receipt=receipt, by=staff, **WHY)


def test_reopened_receipt_counts_once(staff, firm, charge):
    receipt = send(charge, firm)
    services.confirm_receipt(receipt=receipt, by=staff)

    services.reopen_receipt(receipt=receipt, by=staff, **WHY)
    services.confirm_receipt(receipt=receipt, by=staff)

    assert Payment.objects.count() == 1


def test_resent_receipt_stays_rejected(staff, firm, charge):
    receipt = send(charge, firm)
    services.reject_receipt(receipt=receipt, reason="Unknown", by=staff)
    send(charge, firm)

    with pytest.raises(ValidationError, match="newer one"):
        services.reopen_receipt(receipt=receipt, by=staff, **WHY)


@pytest.mark.parametrize(("answer", "refund"), [("yes", 0), ("no", 900)])
def test_withdrawal_asks_about_fee(staff, place, answer, refund):
    form = open_page(staff, "admin:trainings_course_desk", place.course_id).form("fee_stands")

    form.submit({"act": "withdraw", "fee_stands": answer}).accepted()

    assert account(place).credit == refund
    assert not Enrolment.objects.awaiting_fee_decision().exists()


def test_own_withdrawal_awaits_staff(staff, place):
    places.withdraw(enrolment=place)
    assert account(place).credit == 0
    assert "Does the fee stand?" in account_page(staff, place).text
    assert "Does the fee stand?" in open_page(staff, "admin:dues_refunds").text
    assert sum(item.count for item in waiting_items(staff)) == 1

    confirm(staff, "trainings_course_fee", place.course_id, place.number, stands="no")

    assert account(place).credit == 900


def test_marked_absence_needs_no_decision(staff, place):
    for session in place.course.sessions.all()[:2]:
        record_attendance(session=session, marks={place.pk: False}, by=staff)

    places.withdraw(enrolment=place)

    assert account(place).credit == 900


def test_restored_place_needs_no_decision(staff, place):
    undo.restore_enrolment(enrolment=places.withdraw(enrolment=place), by=staff, door="staff")

    with pytest.raises(ValidationError, match="no fee to decide"):
        decide_fee(enrolment=place, stands=False, by=staff, **WHY)


def test_retracted_result_restores_refund(staff, firm):
    course = make.course("running", seats=1, days=(-1,), fee=900)
    placed, waiting, session = make.enrolment(course), make.enrolment(course, state="waiting"), course.sessions.get()
    record_attendance(session=session, marks={placed.pk: True}, by=staff)
    courses.close_course(course=course, by=staff)
    pay(waiting, 900)
    services.retain_fee(enrolment=waiting, amount=100, reason="Bank charges", by=staff)
    correct_result(enrolment=waiting, attended={session.pk}, by=staff, **WHY)
    assert not overpaid_enrolments().exists()

    row = correct_result(enrolment=waiting, attended=set(), by=staff, **WHY)

    course.refresh_from_db()
    assert row.state == "no_place"
    assert account(row).credit == 800
    assert course.seats == course.taken == 1
