"""The Budget screen and its payment page."""

from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans import services
from actionplans.admin.budget.rows import Totals
from actionplans.domain.budget.money import Sums
from actionplans.models import Payment
from tests.actionplans.build_desk import PDF
from tests.actionplans.build_money import approved_funding, approved_plan, closed_year_plan
from tests.support import build
from tests.support.forms import submit_form, tick_of

pytestmark = pytest.mark.django_db
BUDGET = "/en/admin/actionplans/budget/"
PAY = f"{BUDGET}payment/?year=1403"
MILLION = 1_000_000
CASH = Sums(paid=2 * MILLION, paid_cash=2 * MILLION)


def payment(line, amount="400,000", **more):
    return {"line": str(line.pk), "amount": amount, "paid_on": "1403/05/01"} | more


def test_totals_count_approved_lines_and_standing_payments(desk, staff):
    line = approved_funding(8 * MILLION)
    build.payment(line, 2 * MILLION)
    services.reverse_payment(payment=build.payment(line, MILLION), reason="Twice", by=staff)
    build.funding(line.plan, pledged=50 * MILLION)
    approved_funding(2 * MILLION, kind="in_kind")
    approved_funding(70 * MILLION, plan=approved_plan(year=build.year(1402, state="closed")))
    page = desk.get(BUDGET)
    assert [row.totals for row in page.context["rows"]] == [Totals(8, 8, 2, 6, CASH), Totals(2, 2, None, 2, Sums())]
    assert page.context["totals"] == Totals(10, 10, 2, 8, CASH)
    assert "20.0%" in page.text


def test_stopped_line_leaves_nothing(desk, staff):
    line = approved_funding(8 * MILLION)
    build.payment(line, 2 * MILLION)
    services.end_funding(funding=line, reason="No funds", by=staff)
    page = desk.get(BUDGET)
    assert page.context["totals"] == Totals(8, 8, 2, 0, CASH)
    assert "Payments ended" in page.text
    assert PAY not in page.text
    assert "anything left to pay" in desk.get(PAY).text


def test_unapproved_budget_is_not_zero(desk):
    approved_plan()
    build.funding(build.plan(), pledged=3 * MILLION)
    page = desk.get(BUDGET)
    assert [row.totals for row in page.context["rows"]] == [
        Totals(None, None, None, None, Sums()),
        Totals(3, None, None, None, Sums()),
    ]
    assert page.text.count("Pledged, not yet approved") == 1


def test_planning_year_shows_pledges_until_one_is_paid(desk):
    year = build.year(state="planning")
    build.funding(build.plan(year=year), pledged=1_250_000)
    line = approved_funding(plan=approved_plan(year=year))
    page = desk.get(BUDGET)
    assert page.context["totals"].pledged == Decimal("2.25")
    assert "Share paid" not in page.text
    build.payment(line)
    assert "Share paid" in desk.get(BUDGET).text


def test_empty_portal(desk):
    assert "once the year has plans" in desk.get(BUDGET).text
    assert "anything left to pay" in desk.get(f"{BUDGET}payment/").text
    assert desk.get(f"{BUDGET}?year=x").status_code == 404


@pytest.mark.parametrize("plans", [1, 4])
def test_query_count(desk, django_assert_num_queries, plans):
    for _plan in range(plans):
        build.payment(approved_funding())
    desk.get(BUDGET)
    with django_assert_num_queries(9):
        desk.get(BUDGET)
    with django_assert_num_queries(8):
        desk.get(PAY)


def test_reader_cannot_pay(supervisor_client):
    line = approved_funding()
    assert PAY not in supervisor_client.get(BUDGET).text
    assert supervisor_client.post(PAY, payment(line)).status_code == 403


def test_only_payable_lines_are_offered(desk):
    line = approved_funding()
    build.funding(line.plan)
    build.payment(approved_funding(plan=line.plan), MILLION)
    page = desk.get(PAY)
    assert list(page.context["form"].lines) == [line.pk]
    assert "in cash · 1,000,000 rials left" in page.text


def test_double_click_pays_once_in_a_closed_year(desk):
    line = approved_funding(plan=closed_year_plan())
    page = submit_form(desk, PAY, payment(line, "1,000,000"), twice=True)
    assert page.url.endswith(f"{BUDGET}?year=1403")
    assert list(Payment.objects.values_list("funding", "amount")) == [(line.pk, MILLION)]


def test_similar_payment_is_confirmed(desk):
    line = approved_funding()
    desk.post(PAY, payment(line, key="one"))
    asked = desk.post(PAY, payment(line, key="two"))
    desk.post(PAY, payment(line, key="two", is_separate=tick_of(asked, "is_separate")))
    assert Payment.objects.count() == 2


def test_missing_line_keeps_the_input(desk):
    file = SimpleUploadedFile("receipt.pdf", PDF)
    page = desk.post(PAY, payment(approved_funding(), note="First part", file=file) | {"line": ""})
    assert list(page.context["form"].errors) == ["line"]
    assert "First part" in page.text
    assert "receipt.pdf" in page.text


def test_line_paid_meanwhile_says_so(desk):
    line = approved_funding()
    build.payment(line, MILLION)
    assert desk.post(PAY, payment(line)).context["form"].errors == {
        "amount": ["The approved amount has been paid in full."]
    }
