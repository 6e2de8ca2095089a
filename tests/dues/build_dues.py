"""Rows for tests of dues."""

from council.models import Cluster
from council.services.modules import switch_modules
from dues import services
from dues.models import Charge, FeeSchedule
from members.models import Network
from persian.jalali import to_gregorian, today, year_of
from tests.support import build
from tests.trainings import build_trainings
from trainings.domain.links import learner_token

FEES = {"micro": 1_000_000, "small": 2_000_000, "medium": 4_000_000, "large": 8_000_000}


def switch_on():
    if not Cluster.objects.exists():
        build.cluster()
    switch_modules(choices={"dues": True}, by=None)


def network():
    values = {"kind": "inclusive", "legal_form": "association", "name": "شبکه فراگیر"}
    return Network.objects.get_or_create(key="umbrella", defaults=values)[0]


def fees(year=None, **fields):
    """Due on 31 Tir."""
    year = year or year_of(today())
    schedule = FeeSchedule(year=year, network=network(), **({"due_on": to_gregorian(year, 4, 31)} | FEES | fields))
    schedule.clean()
    schedule.save()
    services.put_fees_in_force(schedule=schedule, by=None)
    services.charge_members(schedule)
    return schedule


def charge_of(firm, year=None):
    return Charge.objects.get(firm=firm, schedule__year=year or year_of(today()))


def pay(subject, amount, by=None, **facts):
    return services.record_payment(
        subject=subject, amount=amount, by=by or build.user(), **{"paid_on": today()} | facts
    )


def rows(cast, firm, course):
    """What the access table needs."""
    switch_on()
    schedule = fees()
    charge, _created = Charge.objects.get_or_create(
        schedule=schedule, firm=firm, defaults={"size": "small", "charged_on": today()}
    )
    payment = pay(charge, 1000, cast["staff"])
    receipt = services.send_receipt(charge=charge, amount=2000, paid_on=today(), reference="77", by=cast["firm_a"])
    return {
        "dues:receipt pk": payment.pk,
        "dues:learner_receipt pk": payment.pk,  # a firm's, which no learner's link opens
        "dues:learner_receipt token": learner_token(build_trainings.learner()),
        "dues:withdraw pk": receipt.pk,
        "admin:dues_receipt_reopen pk": receipt.pk,
        "admin:dues_charge_mistake pk": charge.pk,
        "admin:dues_feeschedule_mistake pk": schedule.pk,
        "admin:dues_course pk": course.pk,
        "admin:dues_enrolment pk": course.enrolments.earliest("pk").pk,
        "admin:dues_charge_change object_id": charge.pk,
    }
