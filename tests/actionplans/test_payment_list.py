"""An auditor finds payments by amount, day, funder, period and receipt."""

import csv
import datetime as dt
import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.admin import PaymentAdmin
from actionplans.services.funding import reverse_payment
from actionplans.services.line_payments import pay_line
from filing.uploads import store_file
from tests.actionplans.build_desk import PDF
from tests.dues.pages import open_page
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines, pytest.mark.usefixtures("english", "long_lists")]
DAY = dt.date(2024, 7, 21)  # 31 Tir 1403
MILLION = 1_000_000


@pytest.fixture
def line(staff):
    """In millions. On one day: 585 in the parts 400 and 185, then 15. A day later 70 with a receipt, and 9 reversed."""
    first = build.funding(approved=400 * MILLION, institution=build.institution(name="Bank"))
    raised = build.funding(first.plan, approved=600 * MILLION, institution=first.institution)
    pay_line(funding=first, amount=585 * MILLION, paid_on=DAY, by=staff)
    build.payment(raised, 15 * MILLION, paid_on=DAY, note="=1+1")
    file = store_file(SimpleUploadedFile("slip.pdf", PDF), by=staff)
    build.payment(raised, 70 * MILLION, paid_on=DAY + dt.timedelta(1), file=file)
    mistake = build.payment(raised, 9 * MILLION, paid_on=DAY + dt.timedelta(1))
    reverse_payment(payment=mistake, reason="Twice", by=staff)
    build.payment(build.funding(first.plan, approved=30 * MILLION, kind="in_kind"), 30 * MILLION, paid_on=DAY)
    return first


def open_list(user, **query):
    return open_page(user, "admin:actionplans_payment_changelist", **query)


def amounts(page):
    cells = page.tree.xpath("//tbody//*[contains(@class, 'field-shown_amount')]")
    return [int("".join(filter(str.isdigit, cell.text_content()))) // MILLION for cell in cells]


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("585 million", [400, 185]),
        ("۵۸۵ میلیون ریال", [400, 185]),
        ("۵۸٫۵ میلیون تومان", [400, 185]),
        ("7 million tomans", [70]),
        ("600,000,000", [400, 185, 15]),
        ("185000000", [185]),
        ("9 million", [9]),
        ("79 million", []),
        ("630 million", []),
        ("1403/05/01", [70, 9]),
        ("2024-07-22", [70, 9]),
        ("۱ مرداد ۱۴۰۳", [70, 9]),
        ("Bank", [70, 9, 400, 185, 15]),
        ("9" * 200, []),
        ("rials", []),
    ],
)
def test_search(line, supervisor, typed, found):
    assert amounts(open_list(supervisor, q=typed)) == found


def test_one_day_is_in_entry_order(line, supervisor):
    assert amounts(open_list(supervisor)) == [70, 9, 400, 185, 15, 30]
    assert amounts(open_list(supervisor, o="0")) == [400, 185, 15, 30, 70, 9]


def test_total_covers_all_pages(line, supervisor, monkeypatch):
    monkeypatch.setattr(PaymentAdmin, "list_per_page", 2)
    page = open_list(supervisor)
    assert len(amounts(page)) == 2
    assert "Total, without reversed payments: 670,000,000 rials in cash · 30,000,000 rials in kind" in page.text
    assert "No receipt: 4" in page.text


def test_filters_combine(line, supervisor):
    page = open_list(supervisor, funding__institution__id__exact=line.institution_id, receipt="no")
    assert amounts(page) == [400, 185, 15]

    assert amounts(page.form("paid_from").submit({"paid_until": "1403/04/31"})) == [400, 185, 15]
    assert amounts(open_list(supervisor).form("paid_from").submit({"paid_from": "2024-07-22"})) == [70, 9]
    assert amounts(open_list(supervisor, paid_until="2024-07-21")) == [400, 185, 15, 30]


@pytest.mark.parametrize("until", ["soon", "2024-01-01"])
def test_bad_period_shows_no_total(line, supervisor, until):
    page = open_list(supervisor, paid_from="2024-07-01", paid_until=until)
    assert "To date:" in page.text
    assert "Total" not in page.text
    assert page.form("paid_from").values["paid_until"] == [until]


def test_export_follows_the_list(line, supervisor, monkeypatch):
    monkeypatch.setattr(PaymentAdmin, "list_per_page", 1)
    page = open_list(supervisor, q="Bank", paid_from="2024-07-22")
    [url] = page.tree.xpath("//a[contains(@href, '/export/')]/@href")

    rows = csv.DictReader(io.StringIO(page.browser.get(url).content.decode("utf-8-sig")))

    columns = ("Cash (rials)", "Reversed (rials)", "Reason for reversal", "Receipt")
    assert [[row[name] for name in columns] for row in rows] == [
        ["70000000", "0", "", "slip.pdf"],
        ["0", "9000000", "Twice", ""],
    ]


def test_export_parts_cash_from_kind(line, supervisor):
    text = open_page(supervisor, "admin:actionplans_payment_export").content.decode()
    assert ",0,30000000,0," in text
    assert "'=1+1" in text


def test_receipt_leads_back_to_the_list(line, staff, supervisor):
    assert "Add receipt" not in open_list(supervisor).text
    page = open_list(staff, q="15 million")
    [url] = page.tree.xpath("//a[contains(@href, '/receipt/')]/@href")

    back = page.browser.open(url).form("key").submit({"file": SimpleUploadedFile("late.pdf", PDF)}).accepted()

    assert amounts(back) == [15]
    assert "late.pdf" in back.text
