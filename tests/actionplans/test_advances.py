"""A payment may precede its approval. It is labelled, and the order of entry changes nothing."""

import datetime as dt
import random

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError

from actionplans.domain.budget.money import plan_money, year_money
from actionplans.models import Funding
from actionplans.services.line_payments import pay_line, reverse_whole_payment
from tests.actionplans.build_money import approved_funding
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.public_pages import open_public

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)
NOWRUZ = dt.date(2024, 3, 20)
APPROVED = build.APPROVAL_DAY
RAISED = dt.date(2024, 8, 22)
DAYS = [NOWRUZ, APPROVED - DAY, APPROVED, RAISED - DAY, RAISED, RAISED + DAY]
LABEL = "Paid before the council approved it"


@pytest.fixture
def line():
    first = approved_funding(300)
    decision = build.adopted_decision(adopted_on=RAISED)
    approved_funding(700, plan=first.plan, institution=first.institution, decision=decision, raised_from=300)
    return first


def history(line):
    return open_public(f"/en/progress/1403/plans/{line.plan.number}/history/").text


def figures(line, day):
    lines, payments = plan_money(line.plan, user=AnonymousUser(), day=day)
    assert lines == year_money(line.plan.year, user=AnonymousUser(), day=day)
    totals = {one.paid_on: one.running for one in payments}  # at the end of each day
    rows = sorted((one.paid_on, one.amount, totals[one.paid_on], one.is_advance) for one in payments)
    return [one.paid for one in lines], rows


@pytest.mark.parametrize("seed", range(8))
def test_order_of_entry_changes_nothing(case, line, staff, seed):
    dice = random.Random(seed)  # noqa: S311  (a repeatable test)
    payments = [(dice.choice(DAYS), dice.randint(1, 4) * 50, str(note)) for note in range(5)]
    paid_by = {day: sum(amount for paid_on, amount, _note in payments if paid_on <= day) for day in DAYS}
    approved_by = dict(zip(DAYS, [0, 0, 300, 300, 1000, 1000], strict=True))
    results = []
    for order in (sorted(payments), sorted(payments, reverse=True), payments):
        with case():
            for day, amount, note in order:
                pay_line(funding=line, amount=amount, paid_on=day, note=note, by=staff)
            results.append({day: figures(line, day) for day in DAYS})

    assert results[0] == results[1] == results[2]
    for day in DAYS:
        paid, rows = results[0][day]
        assert sum(paid) == paid_by[day]
        for paid_on, _amount, _running, is_advance in rows:
            assert is_advance == (paid_by[paid_on] > approved_by[paid_on])


def test_one_day_is_in_the_order_of_entry(line, staff):
    for amount in (200, 50):
        pay_line(funding=line, amount=amount, paid_on=APPROVED, by=staff)

    _lines, payments = plan_money(line.plan, user=AnonymousUser(), day=APPROVED)

    assert [payment.running for payment in payments] == [200, 250]


def test_reversal_lifts_the_label(line, staff):
    [mistake] = pay_line(funding=line, amount=300, paid_on=APPROVED, by=staff)
    pay_line(funding=line, amount=100, paid_on=RAISED - DAY, by=staff)
    assert history(line).count(LABEL) == 1

    reverse_whole_payment(payment=mistake, reason="Another plan", by=staff)

    assert LABEL not in history(line)


def test_decision_before_the_year_sets_the_first_day(line, staff):
    Funding.objects.filter(pk=line.pk).update(decision=build.adopted_decision(adopted_on=NOWRUZ - 9 * DAY))

    with pytest.raises(ValidationError, match="cannot be before 11 March 2024"):
        pay_line(funding=line, amount=400, paid_on=NOWRUZ - 10 * DAY, by=staff)
    assert len(pay_line(funding=line, amount=400, paid_on=NOWRUZ - 9 * DAY, by=staff)) == 2


def test_imported_advance_is_labelled(staff_client, line):
    rows = [["Commitment", "Amount, in rials", "Paid on"], [line.key, 200, "1403/01/01"]]

    Wizard(staff_client, "payments", rows).accept()

    assert history(line).count(LABEL) == 1


def test_earlier_page_explains_the_excess(line, staff):
    pay_line(funding=line, amount=600, paid_on=APPROVED, by=staff)
    page = f"/en/progress/1403/plans/{line.plan.number}/"

    assert f"{LABEL}: 300 rials." in open_public(f"{page}?as_of=1403-04-31").text
    assert LABEL not in open_public(page).text
