"""No debt appears or vanishes unless somebody decides so."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import connection

from council.services.modules import switch_modules
from dues import services
from dues.domain.balances import accounts_of_firms
from dues.hooks.data_checks import unpaid_courses
from dues.models import Payment, Reversal
from handover.documents.writing import table_lines
from members.models import Firm
from members.services.erasure import erase_record
from members.services.merging import merge_firms
from post.models import Message
from tests.dues.build_dues import charge_of, fees, pay
from tests.dues.pages import account, account_page, open_page, radios, use
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Course, Enrolment
from trainings.services import courses, places
from trainings.services.attendance import record_attendance
from trainings.services.learners import erase_learner

pytestmark = pytest.mark.usefixtures("english", "firm")


def enrolled(**fields):
    course, learner = build_trainings.course(fee=900, **fields), build_trainings.learner(language="en")
    return places.enrol(course=course, learner=learner, door="staff")


def attended(by, *, is_present=True):
    enrolment = enrolled(days=(0, 1))
    record_attendance(session=enrolment.course.sessions.first(), marks={enrolment.pk: is_present}, by=by)
    return enrolment


@pytest.mark.parametrize("is_on", [True, False])
def test_new_course_follows_the_module(staff, is_on):
    switch_modules(choices={"dues": is_on})
    form = open_page(staff, "admin:trainings_course_add").form("fee")

    assert form.values["records_fees"] == ["on" if is_on else "False"]
    assert courses.copy_course(course=build_trainings.course(), by=staff).records_fees is is_on


@pytest.mark.parametrize(("is_on", "owed"), [(True, 900), (False, 0)])
def test_upgrade_keeps_used_ledgers(is_on, owed):
    unpaid, paid = enrolled(), pay(enrolled(), 100).subject
    switch_modules(choices={"dues": is_on})

    migration = import_module("dues.migrations.0005_unrecorded_course_fees")
    migration.mark_unrecorded(apps, SimpleNamespace(connection=connection))

    assert account(unpaid).balance == owed
    assert Course.objects.get(pk=paid.course_id).records_fees


def test_ended_unpaid_course_is_reviewed(staff, go_to):
    unpaid = enrolled()
    pay(enrolled(), 100)
    assert not list(unpaid_courses())
    go_to(6, 1)
    assert [finding.key for finding in unpaid_courses()] == [unpaid.course.slug]

    open_page(staff, "admin:dues_course", unpaid.course_id).form(button="records_fees").submit({"records_fees": "no"})

    assert not list(unpaid_courses())
    assert account(unpaid).balance == 0
    with pytest.raises(ValidationError, match="not recorded in the portal"):
        pay(unpaid, 1)


def test_unrecorded_course_invents_no_refund(staff):
    enrolment = pay(enrolled(), 900).subject

    services.set_fee_recording(course=enrolment.course, is_on=False, by=staff)

    assert account(enrolment).balance == 0


@pytest.mark.parametrize(("is_present", "owed"), [(True, 900), (False, 0)])
def test_fee_stands_after_attendance(staff, is_present, owed):
    enrolment = attended(staff, is_present=is_present)
    page = open_page(staff, "admin:trainings_course_desk", enrolment.course_id)

    places.withdraw(enrolment=enrolment)

    assert account(enrolment).balance == owed
    assert ("fee still applies" in page.text) is is_present
    assert ("fee still applies" in Message.objects.latest("pk").body) is is_present


def test_enrolling_again_escapes_no_fee(staff):
    first = places.withdraw(enrolment=attended(staff))

    second = places.withdraw(enrolment=places.enrol(course=first.course, learner=first.learner, door="staff"))

    assert account(second).balance == 900


def test_waiver_or_cancellation_frees_fee(staff):
    enrolment = places.withdraw(enrolment=pay(attended(staff), 900).subject)
    assert "refund" not in Message.objects.latest("pk").body
    assert use(account_page(staff, enrolment), "waive", amount=901, reason="Ill").errors
    use(account_page(staff, enrolment), "waive", amount=400, reason="Ill").accepted()
    assert account(enrolment).credit == 400

    page = open_page(staff, "admin:trainings_course_act", enrolment.course_id, "cancel")

    assert "Refund due: 900 rials" in page.form("why").submit({"why": "No teacher"}).text
    assert account(enrolment).credit == 900


def test_earlier_withdrawal_keeps_its_balance(staff):
    enrolment = attended(staff)
    Enrolment.objects.update(state="withdrawn", ended_at=enrolment.enrolled_at)

    assert account(enrolment).balance == 0


@pytest.fixture
def duplicate(firm, charge):
    other = build_firms.firm(active_since=firm.active_since)
    services.charge_new_members()
    return other


def test_merge_asks_which_waiver_stands(staff, firm, charge, duplicate, case):
    services.waive(subject=charge_of(duplicate), amount=2_000_000, reason="Duplicate", by=staff)
    for waived, owed in [(0, 2_000_000), (2_000_000, 0)]:
        with case(waived=waived):
            page = open_page(staff, "admin:members_firm_merge", firm.pk, duplicate=duplicate.pk)
            label = f"After the merge: fee 2,000,000 rials, waived {waived:,} rials, left to pay {owed:,} rials."
            assert page.form("seen").submit().errors
            page.form("seen").submit(radios(page, "charge")[label]).accepted()
            assert accounts_of_firms([firm])[0].balance == owed


def test_unasked_merge_keeps_real_fee(staff, firm, charge, duplicate):
    services.change_charge(charge=charge, amount=0, reason="Duplicate", by=staff)

    merge_firms(keep=firm, duplicate=duplicate, by=staff)

    assert accounts_of_firms([firm])[0].balance == 2_000_000


def test_merge_refuses_an_outdated_balance(staff, firm, charge, duplicate):
    page = open_page(staff, "admin:members_firm_merge", firm.pk, duplicate=duplicate.pk)
    pay(charge, 5)

    assert "has changed" in page.form("seen").submit().text


def test_partial_totals_say_so(staff, treasurer, charge):
    pay(enrolled(), 900)
    for name, query in [("refunds", {}), ("payment_changelist", {}), ("export", {}), ("export", {"kind": "payments"})]:
        assert "Course fees are left out" in open_page(treasurer.user, f"admin:dues_{name}", **query).text
        assert "Course fees are left out" not in open_page(staff, f"admin:dues_{name}", **query).text


def test_erasure_names_the_refund(administrator):
    learner = pay(enrolled(), 900).subject.learner
    learner.user = build.user(learner.full_name)
    learner.save()

    for name, row in [("trainings_learner_erase", learner), ("accounts_user_pseudonymise", learner.user)]:
        assert "Refund due: 900 rials" in open_page(administrator, f"admin:{name}", row.pk).text


def test_ticked_learners_refund_is_shown_first(administrator):
    learner = pay(enrolled(), 900).subject.learner
    learner.user = build.user("Reza")
    learner.save()
    page = open_page(administrator, "admin:accounts_user_pseudonymise", learner.user.pk)
    assert "Refund due" not in page.text

    page = page.form("name").submit({"name": "Reza", "confirmed": page.tree.xpath("//input[@name='confirmed']/@value")})

    assert "Refund due: 900 rials" in page.text
    page.form("name").submit().accepted()
    learner.refresh_from_db()
    assert learner.is_removed


def test_producer_erasure_names_the_debt(staff):
    producer = build_firms.producer()
    fees(1404, micro=700, small=700)
    Firm.objects.filter(pk=producer.pk).update(state="left")

    assert "Left to pay: 700 rials" in open_page(staff, "admin:members_firm_action", producer.pk, "erase").text


@pytest.mark.parametrize("is_learner", [True, False])
def test_erasure_hides_reasons(staff, is_learner):
    producer = build_firms.producer()
    fees(1404)
    subject = enrolled() if is_learner else charge_of(producer)
    services.waive(subject=subject, amount=5, reason="Sara is ill", by=staff)
    payment = services.reverse_payment(payment=pay(subject, 7), reason="Sara asked", by=staff).payment

    def mentions():
        pages = [account_page(staff, subject), open_page(staff, "dues:receipt", payment.pk)]
        pages.append(open_page(staff, "admin:dues_export", kind="payments"))
        tables = [
            b"".join(table_lines(model, build.user(is_superuser=True), int)).decode() for model in (Payment, Reversal)
        ]
        return {"Sara" in text for text in (*tables, *(page.text for page in pages))}

    assert mentions() == {True}
    if is_learner:
        erase_learner(learner=subject.learner, by=staff)
    else:
        erase_record(producer)
    assert mentions() == {False}


def test_earlier_member_owes_whole_year(staff, go_to):
    go_to(10, 5)
    fees(1404, newcomers_pay="months")
    form = open_page(staff, "admin:members_firm_add").form("joined_on")
    values = {"name": "Old", "legal_kind": "guild", "licence_number": "7654321", "guild": "IT", "city": "اهواز"}
    values |= {"size": "small", "contact_phone": "09161112233"}
    assert "in the future" in form.submit(values | {"joined_on": "1404/10/06"}).text

    form.submit(values | {"joined_on": "1399/02/01"}).accepted()
    services.charge_new_members()

    assert charge_of(Firm.objects.get(name="Old")).amount == 2_000_000
