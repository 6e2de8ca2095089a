"""A budget without payments is shown as approved, never as “0 paid”."""

import re

import pytest

from actionplans.models import PaymentReversal
from tests.support import build
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
NONE = "No payments recorded"
PUBLIC = [
    "progress/1403/",
    "progress/1403/money/",
    "progress/1403/plans/1/",
    "progress/compare/",
    "council/institutions/bank/",
]
ADMIN = [
    "admin/",
    "admin/actionplans/actionplan/{plan}/change/",
    "admin/actionplans/funding/",
    "admin/actionplans/budget/",
]


@pytest.fixture
def funding():
    decision = build.adopted_decision(build.agenda_item(build.meeting(state="published", source=build.source())))
    plan = build.plan(1)
    build.activity(plan, reported=94)
    build.approve(plan, decision)
    return build.funding(plan, 7_000_000, pledged=7_000_000, decision=decision, institution=build.institution("bank"))


def read(path, user=None):
    return Person(user).open(f"/en/{path}").text


def test_totals_say_so_until_paid(funding, staff, council_member):
    pages = [(path, None) for path in PUBLIC] + [(path.format(plan=funding.plan_id), staff) for path in ADMIN]
    build.seat(user=council_member)
    pages.append(("council/desk/", council_member))
    for path, user in pages:
        text = read(path, user)
        assert NONE in text, path
        assert not re.search(r"(?<![\d,])0 (rials|of 7)|Paid 0", text), path
    build.payment(funding)
    assert [path for path, user in pages if NONE in read(path, user)] == []


def test_approved_amount_leads(funding):
    text = read("progress/1403/")
    assert f"7 million rials approved {NONE}" in text
    assert "Approved, in million rials" in text
    assert "of 7.00" not in text


def test_tables_show_a_dash(funding, staff):
    assert "million rials approved. No payments recorded" in read("progress/1403/money/")
    assert "Approved amounts, in whole rials. By plan 1. برنامه آزمایشی 1 7,000,000 By" in read("progress/1403/money/")
    assert "7,000,000 —" in read("progress/1403/plans/1/history/")
    assert read(ADMIN[1].format(plan=funding.plan_id), staff).count("7,000,000 — 7,000,000") == 2


def test_other_payments_prove_nothing(funding):
    build.payment(build.funding(funding.plan, 1_000_000, decision=funding.decision))
    assert "— 7,000,000 approved; no payments recorded" in read("progress/1403/money/")
    assert "— of 7.00" in read("progress/1403/")


def test_reversed_payment_is_no_payment(funding, staff):
    PaymentReversal.objects.create(payment=build.payment(funding), reason="Mistake", by=staff)
    assert NONE in read("progress/1403/")


def test_data_keeps_its_zero(client, funding):
    assert ",7000000,0," in client.get("/en/progress/1403/money.csv").getvalue().decode()
