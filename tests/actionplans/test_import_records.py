"""Payments and readings of indicators out of spreadsheets."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans.models import IndicatorReading, Payment
from tests.actionplans import build_money, build_plans
from tests.filing.sending import downloaded, go_on, problems, saved, send
from tests.spreadsheets.sheets import xlsx
from tests.support import build

pytestmark = pytest.mark.django_db
PAYMENTS = "admin:actionplans_payment_import"
READINGS = "admin:actionplans_indicatorreading_import"


@pytest.fixture
def funding():
    plan = build_money.approved_plan(title="بازار مشترک")
    return build_money.approved_funding(10_000_000, plan=plan, institution=build.institution("fanni", "فنی و حرفه‌ای"))


def paid():
    return list(Payment.objects.order_by("pk").values_list("amount", "paid_on", "note"))


def test_payments_come_in_by_plan_and_institution(desk, funding):
    rows = [
        ["پرداخت‌های سال ۱۴۰۳"],
        ["ردیف", "برنامه", "دستگاه", "مبلغ (میلیون ریال)", "تاریخ پرداخت", "شماره سند"],
        [1, "بازار مشترک", "فنی و حرفه‌ای", 2.5, "۲۰ خرداد ۱۴۰۳", "سند ۱۲"],
        [2, "بازار مشترک", "فنی و حرفه‌ای", "۳", "1403/04/01", None],
        ["جمع", None, None, 5.5, None, None],
    ]
    page = send(desk, reverse(PAYMENTS), xlsx(rows))
    assert [one.title for one in page.context["checked"].missing] == []
    assert problems(page) == []
    go_on(desk, page)

    first, second = dt.date(2024, 6, 9), dt.date(2024, 6, 21)
    assert paid() == [(2_500_000, first, "سند ۱۲"), (3_000_000, second, "")]
    again = send(desk, reverse(PAYMENTS), xlsx(rows))
    assert [text for _label, text in again.context["checked"].figures] == ["۰", "۲"]


def test_more_than_was_approved_is_refused_at_its_row_and_nothing_is_written(desk, funding):
    rows = [["بازار مشترک", 4_000_000, f"1403/04/0{day}"] for day in (1, 2, 3)]

    page = send(desk, reverse(PAYMENTS), xlsx([["برنامه", "مبلغ (ریال)", "تاریخ"], *rows]))

    assert [(row, head) for row, head, _why in problems(page)] == [(4, "مبلغ (ریال)")]
    assert paid() == []


def test_the_file_of_payments_offers_what_may_be_paid(desk, funding):
    book = downloaded(desk, reverse("admin:actionplans_payment_blank"))
    [offered] = [cell.value for cell in book[book.sheetnames[1]]["A"]]
    book.active.append([offered, 1_000_000, "۱۴۰۳/۰۴/۰۱", ""])

    go_on(desk, send(desk, reverse(PAYMENTS), saved(book)))

    assert [amount for amount, _day, _note in paid()] == [1_000_000]


def test_readings_come_in_by_the_file_that_names_the_indicators(desk, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    [first, _second] = [build.indicator(plan, title=title) for title in ("آموزش‌دیدگان", "قراردادها")]
    book = downloaded(desk, reverse("admin:actionplans_indicatorreading_blank"))
    assert book.active.max_row == 3
    book.active.cell(2, 3, 40)

    page = send(desk, reverse(READINGS), saved(book))
    assert [one.name for one in page.context["checked"].missing] == []
    assert [head for _row, head, _why in problems(page)] == ["در تاریخ"]
    book.active.cell(2, 2, "۳۱ شهریور ۱۴۰۳")
    go_on(desk, send(desk, reverse(READINGS), saved(book)))

    assert list(IndicatorReading.objects.values_list("indicator", "value")) == [(first.pk, 40)]


def test_a_day_that_the_list_does_not_say_is_asked_once(desk, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    build.indicator(plan, title="آموزش‌دیدگان")

    page = send(desk, reverse(READINGS), xlsx([["شاخص", "مقدار"], ["آموزش‌دیدگان", "۱٬۲۰۰"]]))
    assert [one.name for one in page.context["checked"].missing] == ["as_of"]
    page = go_on(desk, page, "answer", **{"value-as_of": "31/6/1403"})
    go_on(desk, page)

    assert list(IndicatorReading.objects.values_list("as_of", "value")) == [(dt.date(2024, 9, 21), 1200)]
