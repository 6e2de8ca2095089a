"""Receipts and reminders that members receive."""

import datetime as dt

from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile

from accounts.models import User
from dues import services
from dues.domain.balances import account_of
from dues.models import FeeSchedule
from dues.notifications import send_reminders
from members.models import Firm
from members.services.erasure import erase_record
from members.services.merging import merge_firms
from persian.jalali import to_gregorian, today
from post.delivery import deliver_due
from post.models import Message
from tests.dues import build_dues
from tests.members import build_firms
from tests.simulation.people.erasure import all_rows
from tests.support import build
from tests.support.papers import PDF


def reminders():
    send_reminders()
    return Message.objects.filter(key__startswith="dues.reminder").count()


def delivered():
    deliver_due()
    return [message.body for message in mail.outbox]


def test_payment_message_has_no_balance(charge):
    build_dues.pay(charge, 500_000)

    (body,) = delivered()
    assert "۵۰۰٬۰۰۰" in body
    assert "۱٬۵۰۰٬۰۰۰" not in body
    assert mail.outbox[0].to == ["karun@example.org"]


def test_one_paid_year_is_not_all(firm, charge, staff):
    User.objects.filter(pk=firm.person.pk).update(language="en")
    build_dues.fees(1403, small=500)
    payment = build_dues.pay(charge, 2_000_000)
    deliver_due()
    services.reverse_payment(payment=payment, reason="Mistake", by=staff)

    receipt, reversal = delivered()
    assert "we received your payment" in receipt
    assert "Nothing is owed" not in receipt
    assert "Left to pay" not in reversal


def test_reminded_balance_names_its_year(firm, charge, go_to):
    User.objects.filter(pk=firm.person.pk).update(language="en")
    go_to(4, 20)
    send_reminders()

    assert "Left to pay for 1404: 2,000,000" in delivered()[0]


def test_a_payment_that_is_reversed_at_once_is_never_acknowledged(charge):
    services.reverse_payment(payment=build_dues.pay(charge, 500_000), reason="عضو دیگر", by=build.user())

    assert ["عضو دیگر" in body for body in delivered()] == [True]


def test_entering_an_old_payment_sends_nothing(charge):
    build_dues.pay(charge, 500_000, paid_on=today() - dt.timedelta(days=61))

    assert delivered() == []


def test_there_are_three_reminders_at_most_even_if_the_due_date_moves(charge, go_to):
    counts = []
    for day in [(4, 16), (4, 17), (4, 31), (5, 1), (5, 29), (5, 30), (9, 1)]:
        go_to(*day)
        counts.append(reminders())
    FeeSchedule.objects.update(due_on=to_gregorian(1404, 9, 10))

    assert (counts, reminders()) == ([0, 1, 1, 2, 2, 3, 3], 3)


def test_a_scheduler_that_was_down_sends_one_reminder(charge, go_to):
    go_to(9, 1)

    assert (reminders(), len(delivered())) == (1, 1)


def test_nobody_is_reminded_while_a_receipt_waits_or_after_leaving(firm, charge, go_to):
    go_to(4, 20)
    receipt = services.send_receipt(charge=charge, amount=1000, paid_on=today(), reference="1", by=firm.person)
    assert reminders() == 0

    services.withdraw_receipt(receipt=receipt, by=firm.person)
    Firm.objects.update(state=Firm.State.LEFT)
    assert reminders() == 0


def test_a_queued_reminder_is_dropped_when_the_member_pays(charge, go_to):
    go_to(4, 20)
    assert reminders() == 1
    build_dues.pay(charge, 2_000_000, paid_on=dt.date(2025, 4, 1))

    assert delivered() == []


def test_a_merge_does_not_start_the_reminders_again(firm, charge, go_to, staff):
    go_to(7, 1)
    assert reminders() == 1
    second = build_firms.firm(active_since=today())
    services.charge_new_members()

    merge_firms(keep=second, duplicate=firm, by=staff)
    go_to(9, 10)

    assert reminders() == 1


def test_erasing_a_producer_removes_its_receipts_and_messages_but_not_the_money(firm, staff):
    producer = build_firms.producer("Zahra Weaver", contact_email="zahra@example.org", active_since=firm.active_since)
    build_dues.fees(1404)
    charge = build_dues.charge_of(producer)
    build_dues.pay(charge, 1000)
    upload = SimpleUploadedFile("Zahra.pdf", PDF)
    services.send_receipt(charge=charge, amount=5, paid_on=today(), reference="Zahra-7", upload=upload, by=staff)
    assert Message.objects.filter(to="zahra@example.org").exists()
    assert any("zahra" in text.lower() for text in all_rows().values())

    erase_record(producer)

    assert [key for key, text in all_rows().items() if "zahra" in text.lower()] == []
    assert account_of(charge).paid == 1000
