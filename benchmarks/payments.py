"""Dues and course fees for the sweep's large data set. Neither the sample's files nor ``manage.py grow`` has any."""

import datetime as dt

from accounts.models import User
from council.services.modules import switch_modules
from dues.models import Charge, FeeSchedule, Payment
from members.models import Firm, Network
from trainings.models import Enrolment

BATCH_SIZE = 500
YEAR = 1403
DUE_ON = dt.date(2024, 7, 21)
DUES = 10_000_000


def add_payments() -> None:
    """Each member pays one year's dues, and each learner who completed a course pays its fee. Idempotent."""
    switch_modules(choices={"dues": True}, by=None)
    facts = {"paid_on": DUE_ON, "recorded_by": User.objects.earliest("pk")}
    unpaid = Enrolment.objects.filter(state=Enrolment.State.COMPLETED, course__fee__gt=0, fee_payments=None)
    payments = [Payment(charge=charge, amount=DUES, **facts) for charge in add_charges()]
    payments += [Payment(enrolment_id=pk, amount=fee, **facts) for pk, fee in unpaid.values_list("pk", "course__fee")]
    Payment.objects.bulk_create(payments, BATCH_SIZE)


def add_charges() -> list[Charge]:
    network = Network.objects.get(kind=Network.Kind.INCLUSIVE)
    schedule = FeeSchedule.objects.filter(year=YEAR).first()
    if schedule is None:
        fees = dict.fromkeys(Firm.Size.values, DUES)
        schedule = FeeSchedule(year=YEAR, network=network, due_on=DUE_ON, is_sample=True, **fees)
        schedule.clean()
        schedule.save()
    firms = Firm.objects.active().exclude(pk__in=schedule.charges.values("firm"))
    charges = [Charge(schedule=schedule, firm=firm, size=firm.size, amount=DUES, charged_on=DUE_ON) for firm in firms]
    return Charge.objects.bulk_create(charges, BATCH_SIZE)
