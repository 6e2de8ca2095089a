"""Course fees follow fee changes, withdrawals and cancellations."""

import datetime as dt
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from council.services.modules import switch_modules
from dues import services
from dues.domain.balances import course_accounts_of_firms, overpaid_enrolments
from dues.models import Payment
from filing.models import ImportBatch
from ops.demo.context import Demo
from ops.demo.dues import collect_course_fees, refund_course_fees
from ops.loading.trainings.loading import remove_courses
from persian.jalali import today
from post.models import Message
from tests.dues.build_dues import pay
from tests.dues.pages import account, account_page, open_page, use
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.domain.links import learner_token
from trainings.importing.undo import UndoEnrolments
from trainings.services import batches, places
from trainings.services.changes import announce_changes
from trainings.services.undo import reopen_course, restore_enrolment

pytestmark = pytest.mark.usefixtures("english")


@pytest.fixture
def course(firm):
    return build_trainings.course(fee=900_000, seats=9, city="اهواز")


def enrol(course, learner=None, **more):
    return places.enrol(course=course, learner=learner or build_trainings.learner(language="en"), door="staff", **more)


@pytest.fixture
def paid(course, firm):
    enrolment = enrol(course, firm=firm)
    pay(enrolment, 900_000)
    return enrolment


def edit(user, course, **values):
    return open_page(user, "admin:trainings_course_change", course.pk).form("fee").submit(values)


def last_message(enrolment):
    return Message.objects.filter(to=enrolment.learner.email).latest("pk").body


@pytest.mark.parametrize(("answer", "owed", "told"), [("new", 0, 0), ("all", 300_000, 1)])
def test_a_new_fee_asks_whom_it_applies_to(facilitator, course, paid, answer, owed, told):
    asked = edit(facilitator, course, fee=1_200_000)
    course.refresh_from_db()
    assert ("already enrolled or waiting (1)" in asked.text, course.fee) == (True, 900_000)

    asked.form("fee").submit({"fee_applies_to": answer}).accepted()

    assert (account(paid).balance, account(enrol(course)).balance) == (owed, 1_200_000)
    assert [announce_changes(course=course, by=facilitator).queued for _twice in range(2)] == [told, 0]


def test_later_messages_state_each_learners_own_fee(facilitator, course, paid):
    course.refresh_from_db()
    without_stored_fee = build_trainings.enrolment(course)
    edit(facilitator, course, fee=1_200_000, fee_applies_to="new").accepted()
    later = enrol(course)
    edit(facilitator, course, place="Hall 2").accepted()

    assert announce_changes(course=course, by=facilitator).queued == 3
    assert ["Fee: 900,000" in last_message(one) for one in (paid, later)] == [True, False]
    assert account(without_stored_fee).fee == 900_000


def test_every_way_to_withdraw_names_the_sum(facilitator, firm, course, paid):
    paid.learner.user = build.user()
    paid.learner.save()
    manage = open_page(facilitator, "admin:trainings_course_desk", course.pk)
    assert "900,000 rials has been received" in manage.text
    assert "900,000 rials has been paid" in open_page(paid.learner.user, "trainings:mine", withdraw=paid.pk).text
    own = open_page(firm.person, "trainings:firm_course", firm.tracking_code, course.slug)
    assert "900,000 rials has been paid" in own.text

    done = manage.form(button=("act", "withdraw")).submit({"act": "withdraw"})

    assert "Refund due: 900,000 rials" in done.text
    assert "900,000 rials has been paid" in last_message(paid)


def test_cancelling_names_the_sum_and_lists_the_refunds_until_they_are_made(facilitator, treasurer, course, paid):
    pay(enrol(course), 100_000)
    page = open_page(facilitator, "admin:trainings_course_act", course.pk, "cancel")
    assert "1,000,000 rials has been received" in page.text
    assert "Refund due: 1,000,000 rials" in page.form("why").submit({"why": "No teacher"}).text
    assert "Total: 1,000,000 rials" in open_page(facilitator, "admin:dues_refunds").text
    assert "No refund of membership dues" in open_page(treasurer.user, "admin:dues_refunds").text

    use(account_page(facilitator, paid), "refund").accepted()

    assert "Total: 100,000 rials" in open_page(facilitator, "admin:dues_refunds").text
    assert (account(paid).paid, account(paid).refunded) == (0, 900_000)


def test_money_is_not_mentioned_while_dues_are_off(facilitator, course, paid):
    switch_modules(choices={"dues": False}, by=None)

    assert "900,000" not in open_page(facilitator, "admin:trainings_course_act", course.pk, "cancel").text


def test_a_wrong_refund_is_refused(facilitator, paid):
    def refund(**facts):
        return services.record_refund(subject=paid, by=facilitator, **{"amount": 100, "paid_on": today()} | facts)

    with pytest.raises(ValidationError, match="No refund is due"):
        refund()
    places.withdraw(enrolment=paid)
    refund(reference="7")
    days = [("paid_on", today() + dt.timedelta(days=days)) for days in (1, -1)]
    for field, value in [("amount", 899_901), ("amount", -5), ("reference", "۷"), *days]:
        with pytest.raises(ValidationError) as refusal:
            refund(**{field: value})
        assert list(refusal.value.error_dict) == [field]


def test_a_refunded_payment_is_reversed_only_after_its_refund(facilitator, paid):
    payment = Payment.objects.get()
    places.withdraw(enrolment=paid)
    refund = services.record_refund(subject=paid, amount=1, paid_on=today(), by=facilitator)
    with pytest.raises(ValidationError, match="Reverse the refund first"):
        services.reverse_payment(payment=payment, reason="Mistake", by=facilitator)

    for entry, due in [(refund, 900_000), (payment, 0)]:
        services.reverse_payment(payment=entry, reason="Mistake", by=facilitator)
        assert account(paid).credit == due


def test_a_retained_fee_is_not_due_for_a_refund(facilitator, paid):
    with pytest.raises(ValidationError, match="only after a withdrawal"):
        services.retain_fee(enrolment=paid, amount=1, reason="Late", by=facilitator)
    places.withdraw(enrolment=paid)
    page = account_page(facilitator, paid)
    assert use(page, "retain", amount=900_001, reason="Late").errors

    for amount in (200_000, 900_000, 0):
        page = use(page, "retain", amount=amount, reason="Late").accepted()
        assert (account(paid).credit, overpaid_enrolments().exists()) == (900_000 - amount, amount < 900_000)


def test_a_transfer_that_is_noticed_after_the_withdrawal_becomes_a_refund(facilitator, course):
    enrolment = places.withdraw(enrolment=enrol(course))
    with pytest.raises(ValidationError, match="Nothing is owed"):
        services.waive(subject=enrolment, amount=1, reason="Hardship", by=facilitator)

    use(account_page(facilitator, enrolment), "pay", amount=900_000).accepted()

    assert account(enrolment).credit == 900_000


def test_enrolling_again_uses_what_the_same_payer_has_paid(firm, course, paid):
    for _twice in range(2):
        places.withdraw(enrolment=paid)
        paid = enrol(course, paid.learner, firm=firm)
    assert [(one.subject, one.balance) for one in course_accounts_of_firms([firm])] == [(paid, 0)]
    assert not overpaid_enrolments().exists()

    places.withdraw(enrolment=paid)
    assert (account(enrol(course, paid.learner)).balance, list(overpaid_enrolments())) == (900_000, [paid])


def test_a_payment_survives_an_import_of_its_learner_and_the_undoing_of_it(staff, firm, course, paid):
    course = places.withdraw(enrolment=paid).course
    (imported,) = batches.write(course, [(paid.learner, {"firm": firm})], door="import", by=staff, now=timezone.now())
    assert (imported.agreed_fee, account(imported).balance) == (900_000, 0)

    undo, batch = UndoEnrolments(course), ImportBatch(created=[imported.pk])
    assert list(undo.obstacles(batch)) == []
    undo.undo(batch, by=staff, reason="Wrong file")

    assert account(imported).credit == 900_000


def test_only_the_enrolling_firm_opens_the_receipt(firm, paid, treasurer):
    users = [firm.person, build_firms.representative().user, treasurer.user]

    assert [open_page(user, "dues:receipt", Payment.objects.get().pk).status for user in users] == [200, 404, 404]


def test_a_receipt_identifies_a_payer_who_has_no_company_id(paid, staff):
    producer, course = build_firms.producer(), build_trainings.course(fee=500)
    own, sent = build_trainings.enrolment(course), build_trainings.enrolment(course, firm=producer)

    first, second = (open_page(staff, "dues:receipt", pay(one, 500).pk).text for one in (own, sent))

    assert own.learner.email in first
    assert (producer.tracking_code in second, sent.learner.email in second) == (True, False)


def test_the_demo_shows_one_refund_made_and_one_due(paid, staff):
    course = build_trainings.course(fee=500, is_sample=True)
    people = [pay(enrol(course), 500).subject for _learner in range(2)]
    loading = SimpleNamespace(accounts={"facilitator": staff})

    refund_course_fees(Demo(today=today(), base=None, years=[], content=None, samples=[], loading=loading, texts={}))

    assert [(one.refunded, one.credit) for one in map(account, [paid, *people])] == [(0, 0), (500, 0), (0, 500)]


def test_demo_skips_fees_of_later_enrolments(paid, staff):
    enrolment = enrol(build_trainings.course(fee=500, is_sample=True))
    loading = SimpleNamespace(accounts={"facilitator": staff})

    for day, expected in [(today() - dt.timedelta(days=290), 0), (today(), 500)]:
        collect_course_fees(Demo(today=day, base=None, years=[], content=None, samples=[], loading=loading, texts={}))
        assert account(enrolment).paid == expected


def test_messages_about_sample_enrolments_are_removed_with_the_sample(course):
    real, sample = enrol(course), enrol(build_trainings.course(is_sample=True))
    places.withdraw(enrolment=sample)
    assert Message.objects.about(sample).exists()

    remove_courses()

    assert [Message.objects.about(one).exists() for one in (real, sample)] == [True, False]


def test_learner_sees_payments_and_own_receipt(client, course, paid):
    row = enrol(course)
    payment, token = pay(row, 400_000), learner_token(row.learner)
    receipt = f"/en/dues/payments/{payment.pk}/{token}/"

    page = client.get(f"/en/trainings/mine/{token}/").text

    assert "500,000" in page
    assert receipt in page
    assert "400,000" in client.get(receipt).text
    assert client.get(receipt.replace(token, learner_token(paid.learner))).status_code == 404


def test_restored_enrolment_keeps_its_fee_and_payment(facilitator, course, paid):
    places.withdraw(enrolment=paid)
    edit(facilitator, course, fee=1_200_000)

    restored = restore_enrolment(enrolment=paid, by=facilitator, door="staff")

    assert restored.course.fee == 1_200_000
    assert account(restored).fee == 900_000
    assert account(restored).balance == 0


def test_late_enrolment_owes_and_is_told_the_fee(firm):
    row = enrol(build_trainings.course("running", days=(-1,), fee=900_000))

    assert account(row).outstanding == 900_000
    assert "900,000" in last_message(row)


def test_reopening_leaves_a_retained_fee(facilitator):
    course = build_trainings.course("closed", fee=900_000, days=(-1,))
    row = build_trainings.enrolment(course, state="no_place")
    pay(row, 900_000)
    services.retain_fee(enrolment=row, amount=200_000, reason="Materials", by=facilitator)

    reopen_course(course=course, why="Ended too early", by=facilitator)
    assert account(row).retained == 200_000

    places.promote(enrolment=row, by=facilitator, adds_place=False)
    places.withdraw(enrolment=row, fee_stands=False)
    assert account(row).credit == 900_000
