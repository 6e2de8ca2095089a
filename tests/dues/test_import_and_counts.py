"""Payments from a spreadsheet, the counts of two handover criteria, and removing the sample."""

import datetime as dt
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.urls import reverse

from dues import services
from dues.domain.balances import account_of
from dues.importing import UndoDuesPayments
from dues.models import Charge, FeeSchedule, Payment, Receipt
from filing.models import ImportBatch
from handover.models import Criterion
from ops.demo.context import Demo
from ops.demo.dues import collect_course_fees, leave_work_for_the_treasurer
from ops.loading import dues as sample
from persian.jalali import today
from tests.dues import build_dues
from tests.filing.sending import go_on, problems, send
from tests.members import build_firms
from tests.spreadsheets.sheets import xlsx
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Course

IMPORT = "admin:dues_payment_import"
HEADS = ["نام عضو", "شناسه ملی", "مبلغ (تومان)", "تاریخ واریز", "شماره پیگیری"]
EARLY = dt.date(2023, 1, 1)


def test_payments_come_in_by_name_or_identifier_once_and_can_be_undone(treasurer, firm, charge):
    rows = xlsx([HEADS, ["كارون", None, 50_000, "1404/01/10", "11"], [None, firm.national_id, "۳۰۰۰۰", "1404/01/12"]])

    page = send(treasurer, reverse(IMPORT), rows)
    assert problems(page) == []
    go_on(treasurer, page)

    assert account_of(charge).paid == 800_000
    assert [text for _label, text in send(treasurer, reverse(IMPORT), rows).context["checked"].figures] == ["۰", "۲"]
    UndoDuesPayments().undo(ImportBatch.objects.get(), by=treasurer.user, reason="فایل اشتباه")
    assert account_of(charge).paid == 0


def test_a_statement_does_not_count_again_what_was_recorded_for_last_years_dues(treasurer, firm, charge):
    build_dues.fees(1403)
    build_dues.pay(build_dues.charge_of(firm, 1403), 500_000)
    rows = [["کارون", None, 50_000, "1404/01/20"], ["کارون", None, 1000, "1404/01/20"]]

    go_on(treasurer, send(treasurer, reverse(IMPORT), xlsx([HEADS, *rows])))

    assert (account_of(build_dues.charge_of(firm, 1403)).paid, account_of(charge).paid) == (510_000, 0)


def test_implausible_dates_are_refused(treasurer, charge):
    for rows in ([["کارون", None, 1000, "1403/01/10"]], [["کارون", None, 1000, None]]):
        assert len(problems(send(treasurer, reverse(IMPORT), xlsx([HEADS, *rows])))) == 1
    assert not Payment.objects.exists()


def test_a_row_whose_name_and_identifier_are_of_two_members_is_asked_about(treasurer, firm):
    other = build_firms.firm(active_since=EARLY)
    build_dues.fees(1404)

    page = send(treasurer, reverse(IMPORT), xlsx([HEADS, ["کارون", other.national_id, 1000, "1404/01/10"]]))

    assert len(page.context["checked"].unknown) == 1


def test_the_two_criteria_count_payers_and_income(firm):
    for order, key in enumerate(["committed-members", "own-income"]):
        Criterion.objects.create(key=key, order=order, text=key, weight=10)
    import_module("handover.migrations.0008_criteria_count_dues").count_dues(apps, None)
    others = [build_firms.firm(active_since=EARLY) for _number in range(6)]

    def counts():
        services.publish_payments()
        return [criterion.count for criterion in Criterion.objects.with_counts(today())]

    assert counts() == [None, None]
    build_dues.fees(1404)
    for payer in [firm, firm, *others[:3]]:
        build_dues.pay(build_dues.charge_of(payer), 100_000)
    services.waive(subject=build_dues.charge_of(others[4]), amount=5, reason="بخشودگی", by=build.user())
    services.reverse_payment(payment=build_dues.pay(build_dues.charge_of(others[5]), 7), reason="نه", by=build.user())
    assert counts() == [4, None]

    build_dues.pay(build_dues.charge_of(others[3]), 100_000)
    assert counts() == [5, 600_000]


def test_removing_the_sample_leaves_real_dues(firm, charge):
    build_firms.firm(active_since=EARLY, is_sample=True)
    services.charge_new_members()
    build_dues.fees(1403, is_sample=True)
    for one in Charge.objects.all():
        services.reverse_payment(payment=build_dues.pay(one, 10), reason="نمونه", by=firm.person)

    sample.remove_sample()

    assert (list(Charge.objects.all()), Payment.objects.get().charge) == ([charge], charge)
    assert FeeSchedule.objects.get() == charge.schedule


@pytest.fixture
def demo(firm, staff):
    return Demo(
        today=today(),
        base=None,
        years=[1404, 1405],
        content=None,
        samples=[],
        loading=SimpleNamespace(accounts={"staff": staff, "facilitator": staff, "firm": firm.person}),
        texts={key: {"fa": "نمونه", "en": "Sample"} for key in ("dues reversal", "dues waiver")},
    )


def test_the_demo_leaves_a_receipt_a_waiver_and_a_reversal_in_the_current_year(firm, demo):
    build_firms.firm(active_since=EARLY)
    build_dues.fees(1404)

    leave_work_for_the_treasurer(demo)

    assert Receipt.objects.pending().get().charge.firm == firm
    assert sorted((one.is_waiver, one.is_reversed) for one in Payment.objects.all()) == [(False, True), (True, False)]


def test_the_demo_pays_the_fees_of_sample_courses_only(demo):
    courses = [build_trainings.course(fee=900_000, is_sample=is_sample) for is_sample in (True, False)]
    invented, _real = (build_trainings.enrolment(course) for course in courses)
    Course.objects.update(starts_on=EARLY)

    collect_course_fees(demo)

    assert list(Payment.objects.values_list("enrolment", "amount", "paid_on")) == [(invented.pk, 900_000, EARLY)]
