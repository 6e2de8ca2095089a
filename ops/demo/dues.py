"""Dues in the live demo: yearly fees, mostly paid, with a waiver, a reversal, refunds and a receipt to confirm."""

import datetime as dt

from core import modules
from council.models import ProgramYear
from council.services.modules import switch_modules
from dues import services
from dues.domain.balances import Account, accounts_of, course_accounts
from dues.models import Charge, FeeSchedule
from members.models import Network
from ops.demo import dates
from ops.demo.context import Demo, pick
from persian.jalali import year_of
from trainings.models import Course, Enrolment
from trainings.services.places import withdraw

FEES = {"micro": 12_000_000, "small": 24_000_000, "medium": 48_000_000, "large": 96_000_000}


def collect_dues(demo: Demo, year: ProgramYear) -> None:
    """Of ten members about seven pay in full, one pays half and two pay nothing."""
    network = Network.objects.filter(kind=Network.Kind.INCLUSIVE).first()
    if network is None:
        return
    if not modules.is_on("dues"):
        switch_modules(choices={"dues": True}, by=None)
    schedule = FeeSchedule(
        year=year.year,
        network=network,
        due_on=dates.day_in(year.year, 4, 31),
        is_sample=True,
        **{size: demo.price(rials, year.year) for size, rials in FEES.items()},
        **demo.pair("instructions", "dues instructions"),
    )
    with demo.on(year.start):
        schedule.clean()
        schedule.save()
        services.put_fees_in_force(schedule=schedule, by=demo.user("staff"))
        services.charge_members(schedule)
    own = demo.user("firm").representations.values("firm")
    for account in accounts_of(list(schedule.charges.exclude(firm__in=own).select_related("schedule", "firm"))):
        pay(demo, account)
    for account in accounts_of(list(schedule.charges.filter(firm__in=own).select_related("schedule", "firm"))):
        pay_part(demo, account, account.fee // 2 if year.year == year_of(demo.today) else account.fee)
    services.publish_payments()


def pay(demo: Demo, account: Account) -> None:
    luck = pick(1, 10, account.subject.firm.slug, account.subject.schedule.year, "dues")
    if luck <= 8:
        pay_part(demo, account, account.fee if luck <= 7 else account.fee // 2)


def pay_part(demo: Demo, account: Account, amount: int) -> None:
    salt = (account.subject.firm.slug, account.subject.schedule.year)
    last = 340 if pick(1, 3, *salt, "late") == 1 else 150  # late payers give every half year some income
    day = dates.working_day(account.subject.schedule.starts_on + dt.timedelta(days=pick(14, last, *salt)))
    if day < demo.today:
        with demo.on(day):
            reference = str(pick(100_000, 999_999, *salt))
            services.record_payment(
                subject=account.subject, amount=amount, paid_on=day, reference=reference, by=demo.user("staff")
            )


def collect_course_fees(demo: Demo) -> None:
    """Learners pay on a course's first day. For a course that has not begun, every other one has paid."""
    Course.objects.filter(is_sample=True).update(records_fees=modules.is_on("dues"))
    enrolments = Enrolment.objects.filter(course__is_sample=True, course__fee__gt=0).select_related("course")
    accounts = accounts_of(list(enrolments.filter(enrolled_at__date__lte=demo.today))) if modules.is_on("dues") else []
    for account in (account for account in accounts if account.outstanding):
        starts_on = account.subject.course.starts_on
        if starts_on < demo.today or account.subject.number % 2:
            day = min(starts_on, demo.today)
            with demo.on(day):
                services.record_payment(
                    subject=account.subject, amount=account.fee, paid_on=day, by=demo.user("facilitator")
                )


def refund_course_fees(demo: Demo) -> None:
    """Two learners withdraw after paying. One has been refunded, and the other's refund is due."""
    coming = Enrolment.objects.filter(course__is_sample=True, course__state=Course.State.OPEN, learner__user=None)
    paid = [account for account in course_accounts(coming.holding()) if account.paid][-2:]
    by = demo.user("facilitator")
    with demo.on(demo.today):
        for account in paid:
            withdraw(enrolment=account.subject, by=by)
        for account in paid[:1]:
            services.record_refund(
                subject=account.subject, amount=account.paid, paid_on=demo.today, reference="730418", by=by
            )


def leave_work_for_the_treasurer(demo: Demo) -> None:
    unpaid = Charge.objects.with_balance().filter(schedule__year=year_of(demo.today), balance__gt=0)
    staff = demo.user("staff")
    person = demo.user("firm")
    own = person.representations.values("firm")
    with demo.on(demo.today):
        for charge in unpaid.exclude(firm__in=own).filter(paid=0)[:1]:
            mistake = services.record_payment(subject=charge, amount=charge.balance, paid_on=demo.today, by=staff)
            services.reverse_payment(payment=mistake, reason=demo.text("dues reversal"), by=staff)
            services.waive(subject=charge, amount=charge.balance // 2, reason=demo.text("dues waiver"), by=staff)
        for charge in unpaid.filter(firm__in=own)[:1]:
            services.send_receipt(
                charge=charge, amount=charge.balance // 2, paid_on=demo.today, reference="482913", by=person
            )
