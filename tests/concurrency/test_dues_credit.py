"""Credit is spent once, however many people use or refund it at the same moment."""

import pytest
from django.urls import reverse

from dues.models import Payment
from persian.jalali import format_day, today
from tests.concurrency.parallel import post_at_once
from tests.dues import build_dues
from tests.dues.pages import account
from tests.members import build_firms
from tests.trainings import build_trainings as make
from trainings.services import places

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]


def test_credit_is_spent_once(portal, staff):
    build_dues.switch_on()
    firm, course = build_firms.firm(), make.course(fee=900, seats=20)
    source, *debts = (places.enrol(course=course, learner=make.learner(), firm=firm, door="staff") for _n in range(7))
    build_dues.pay(source, 900)
    places.withdraw(enrolment=source)
    refund = {"act": "refund", "refund-amount": "900", "refund-paid_on": format_day(today(), "numeric")}
    forms = [*((debt, {"act": "credit"}) for debt in debts), (source, refund)]

    answers = post_at_once(
        [(portal.session(staff), reverse("admin:dues_enrolment", args=[row.pk]), form) for row, form in forms]
    )

    assert sorted(answer.status for answer in answers) == [302] + [422] * len(debts)
    assert Payment.objects.filter(amount__lt=0).count() == 1
    assert account(source).paid == 0
