"""The form asks about a tiny payment, and pages and reports print it in a unit that suits it."""

import pytest
from django.urls import reverse

from actionplans.models import Payment
from tests.actionplans.build_money import approved_funding
from tests.support import build
from tests.support.forms import tick_of
from tests.support.public_pages import open_public
from tests.support.word_text import Word

pytestmark = pytest.mark.usefixtures("english", "cluster")
QUESTION = "35 rials is very little for a budget line of 200 million rials."


@pytest.fixture
def line():
    return approved_funding(200_000_000)


@pytest.fixture(params=["line", "budget"])
def pay(request, staff_client, line):
    """Through the line's own page, or the form with a choice of line."""
    url = reverse("admin:actionplans_funding_payments", args=[line.pk])
    if request.param == "budget":
        url = reverse("admin:actionplans_budget_payment", query={"year": 1403})

    def post(amount, **fields):
        return staff_client.post(url, {"line": line.pk, "amount": amount, "paid_on": "1403/04/31"} | fields)

    post.url = url
    return post


def test_box_is_hidden_at_first(staff_client, pay):
    text = staff_client.get(pay.url).text

    assert 'name="amount"' in text
    assert 'name="is_small"' not in text


def test_tiny_amount_is_asked_about(pay):
    response = pay("35", note="First instalment")

    assert QUESTION in response.text
    assert "First instalment" in response.text
    assert not Payment.objects.exists()


def test_tick_records_it(pay):
    pay("35", is_small=tick_of(pay("35"), "is_small"))

    assert Payment.objects.get().amount == 35


def test_tick_confirms_no_other_amount(pay):
    pay("53", is_small=tick_of(pay("35"), "is_small"))

    assert not Payment.objects.exists()


def test_both_questions_can_be_answered(pay, line):
    build.payment(line, 35, paid_on=build.APPROVAL_DAY.replace(month=7, day=21))
    second = pay("35", is_small=tick_of(pay("35"), "is_small"))

    pay("35", is_small=tick_of(second, "is_small"), is_separate=tick_of(second, "is_separate"))

    assert Payment.objects.count() == 2


def test_last_rials_are_not_asked_about(pay, line):
    build.payment(line, 199_999_965)

    assert pay("35").status_code == 302


def test_ordinary_amount_is_not_asked_about(pay):
    assert pay("35 million").status_code == 302


def test_small_sum_names_its_unit(client, staff_client, line):
    approved_funding(5_000_000_000, plan=line.plan, institution=build.institution("other", "بانک"))
    build.payment(line, 35)
    texts = [
        open_public("/en/progress/1403/").text,
        Word(client.get("/en/progress/1403/state.docx").content).text(),
        staff_client.get("/en/admin/").text,
        staff_client.get(reverse("admin:actionplans_actionplan_change", args=[line.plan_id])).text,
    ]

    for text in texts:
        assert "35 rials" in text
        assert "0.0000" not in text
