"""A budget line that was raised is shown, paid and stopped as one."""

import datetime as dt

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans import services
from actionplans.models import Funding, Payment
from tests.actionplans.build_money import approved_funding
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
PAY = "/en/admin/actionplans/budget/payment/?year=1403"
RAISED_ON = dt.date(2024, 8, 22)  # 1403/06/01


@pytest.fixture
def first():
    return approved_funding(300)


@pytest.fixture(autouse=True)
def increase(first):
    decision = build.adopted_decision(adopted_on=RAISED_ON)
    return approved_funding(2700, plan=first.plan, institution=first.institution, decision=decision, raised_from=300)


def url(name, row):
    return "/en" + reverse(f"admin:actionplans_{name}", args=[row.pk]).removeprefix("/en")


def pay(client, row, amount, paid_on="1403/06/10", twice=False, **more):
    values = {"amount": str(amount), "paid_on": paid_on} | more
    return submit_form(client, url("funding_payments", row), values, twice=twice)


def paid():
    return list(Payment.objects.counting().order_by("pk").values_list("funding", "amount"))


def stop(row, by):
    services.end_funding(funding=row, reason="No funds", by=by, ended_on=RAISED_ON)


def test_budget_tab_shows_one_line(desk, first, increase):
    build.payment(increase, 500)
    page = desk.get(url("plan_budget", first.plan))
    [line] = page.context["budget"]["lines"]
    assert (line.amount, line.paid, line.outstanding) == (3000, 500, 2500)
    assert url("funding_payments", increase) not in page.text


def test_pending_increase_joins_its_line(desk, first):
    build.funding(first.plan, institution=first.institution, pledged=900, raised_from=3000, decision=build.decision())
    page = desk.get(url("plan_budget", first.plan))
    assert [line.amount for line in page.context["budget"]["lines"]] == [3000]
    assert "900 more awaits approval" in page.text


def test_other_lines_stay_apart(desk, first):
    same = {"plan": first.plan, "institution": first.institution}
    approved_funding(10, kind="in_kind", **same)
    approved_funding(20, subject="Rent", **same)
    build.funding(pledged=30, **same)
    lines = desk.get(url("plan_budget", first.plan)).context["budget"]["lines"]
    assert [line.amount for line in lines] == [3000, 10, 20, 30]
    assert "Remaining: 3,000 rials" in pay(desk, first, 3001).text


def test_budget_screen_offers_one_line(desk, first, increase):
    page = desk.get(PAY)
    assert list(page.context["form"].lines) == [first.pk]
    assert "3,000 rials left" in page.text
    assert "oldest first" in page.text
    submit_form(desk, PAY, {"line": str(first.pk), "amount": "2800", "paid_on": "1403/06/10"})
    assert paid() == [(first.pk, 300), (increase.pk, 2500)]


def test_payment_is_spread_oldest_first(desk, first, increase):
    page = pay(desk, increase, 2800, note="Cheque", file=SimpleUploadedFile("receipt.txt", b"paid"))
    assert paid() == [(first.pk, 300), (increase.pk, 2500)]
    assert set(Payment.objects.values_list("note", "file__name")) == {("Cheque", "receipt.txt")}
    assert "2,800 rials was recorded in parts, oldest approval first: 300 rials + 2,500 rials" in page.text
    assert "Approved 3,000 rials Paid 2,800 rials Remaining 200 rials" in page.text


def test_oldest_means_first_approved(desk, first, increase):
    Funding.objects.filter(pk=first.pk).update(decision=increase.decision)
    Funding.objects.filter(pk=increase.pk).update(decision=first.decision)
    pay(desk, first, 100)
    assert paid() == [(increase.pk, 100)]


def test_double_click_pays_once(desk, first, increase):
    pay(desk, first, 500, twice=True)
    assert paid() == [(first.pk, 300), (increase.pk, 200)]


@pytest.mark.parametrize(
    ("amount", "day", "error"),
    [
        (3001, "1403/06/10", "Remaining: 3,000 rials"),
        (100, "1402/12/29", "cannot be before 20 March 2024"),
        (100, "1410/01/10", "in the future"),
        (0, "1403/06/10", "greater than"),
    ],
)
def test_refused_payment_records_nothing(desk, first, amount, day, error):
    page = pay(desk, first, amount, day, note="Cheque 12")
    assert error in " ".join(page.errors)
    assert page.form("amount").values["note"] == ["Cheque 12"]
    assert paid() == []


def test_increase_counts_from_its_day(desk, first, increase):
    pay(desk, first, 301, "1403/06/01")
    assert paid() == [(first.pk, 300), (increase.pk, 1)]


def test_stopped_row_is_skipped(desk, staff, first, increase):
    stop(first, staff)
    page = pay(desk, first, 500)
    assert paid() == [(increase.pk, 500)]
    assert "Payment of 300 rials was stopped" in page.text
    assert "Payments partly ended" in desk.get(url("plan_budget", first.plan)).text


def test_line_stopped_meanwhile_says_so(desk, staff, first, increase):
    build.payment(first, 300)
    stop(increase, staff)
    page = desk.post(url("funding_payments", first), {"amount": "50", "paid_on": "1403/06/10", "note": "Cheque 12"})
    assert "have been stopped: No funds" in page.text
    assert "Cheque 12" in page.text


@pytest.mark.parametrize("amount", [300, 500])
def test_repeat_is_asked_about(desk, first, amount):
    pay(desk, first, amount)
    page = pay(desk, first, amount, "1403/06/12")
    assert "A similar payment is already recorded" in page.text
    page.form("is_separate").submit({"is_separate": "on"})
    assert sum(part for _row, part in paid()) == 2 * amount


def test_import_skips_a_spread_payment(desk, first, increase):
    pay(desk, first, 500)
    rows = [["Commitment", "Amount, in rials", "Paid on"], [increase.key, 500, "1403/06/10"]]
    Wizard(desk, "payments", [*rows, [increase.key, 70, "1403/06/10"]]).accept()
    assert paid() == [(first.pk, 300), (increase.pk, 200), (increase.pk, 70)]


def test_import_asks_about_another_rows_payment(desk, first, increase):
    pay(desk, first, 300)
    rows = [["Commitment", "Amount, in rials", "Paid on"], [increase.key, 300, "1403/06/10"]]
    assert 'value="import"' in Wizard(desk, "payments", rows).page.text  # an answer to “The same payment?”


def test_line_is_stopped_and_resumed_whole(desk, first):
    address = url("funding_end", first)
    page = submit_form(desk, address, {"why": "No funds"})
    assert not Funding.objects.unpaid().exists()
    assert "Stop payments" not in page.text
    submit_form(desk, address, {"why": "Funds found"})
    assert Funding.objects.unpaid().count() == 2


def test_paid_row_does_not_prevent_stopping(desk, first):
    build.payment(first, 300)
    page = submit_form(desk, url("funding_end", first), {"why": "No funds"})
    assert page.errors == []
    assert not Funding.objects.unpaid().exists()


def test_outdated_stop_and_resume_are_refused(desk, staff, first, increase):
    address = url("funding_end", first)
    assert "is being paid as approved" in desk.post(f"{address}?step=resume", {"why": "Found"}, follow=True).text
    stop(first, staff)
    stop(increase, staff)
    assert "nothing outstanding" in desk.post(f"{address}?step=stop", {"why": "No funds"}, follow=True).text


def reverse_on_page(client, payment):
    return submit_form(client, url("payment_reverse", payment), {"reason": "Wrong amount"})


@pytest.mark.parametrize("part", [0, 1])
def test_spread_payment_is_reversed_whole(desk, first, increase, part):
    pay(desk, first, 1400)
    parts = list(Payment.objects.all())
    pay(desk, first, 70)
    confirmation = desk.get(url("payment_reverse", parts[part])).text
    assert "1,400 rials" in confirmation
    assert "all of them will be reversed: 300 rials + 1,100 rials" in confirmation

    reverse_on_page(desk, parts[part])

    assert paid() == [(increase.pk, 70)]
    assert "already been reversed" in reverse_on_page(desk, parts[1 - part]).text


def test_service_reverses_one_part_and_the_page_the_rest(desk, first, increase, staff):
    pay(desk, first, 1400)
    services.reverse_payment(payment=first.payments.get(), reason="Wrong", by=staff)
    assert paid() == [(increase.pk, 1100)]
    reverse_on_page(desk, increase.payments.get())
    assert paid() == []


def test_imported_payments_are_reversed_singly(desk, first, increase):
    rows = [[first.key, 300, "1403/06/10"], [increase.key, 70, "1403/06/10"]]
    Wizard(desk, "payments", [["Commitment", "Amount, in rials", "Paid on"], *rows]).accept()
    reverse_on_page(desk, first.payments.get())
    assert paid() == [(increase.pk, 70)]


def test_payments_that_only_share_their_recording_time_stay_apart(desk, first, increase, case):
    payment = build.payment(first, 100, paid_on=RAISED_ON)
    for row, values in (
        (first, {}),
        (approved_funding(500, plan=first.plan, subject="Rent"), {}),
        (increase, {"note": "Second cheque"}),
        (increase, {"paid_on": RAISED_ON + dt.timedelta(days=1)}),
    ):
        with case(row=row.pk, **values):
            build.payment(row, 70, **{"paid_on": RAISED_ON, "recorded_at": payment.recorded_at} | values)
            reverse_on_page(desk, payment)
            assert paid() == [(row.pk, 70)]


def test_reversed_part_does_not_reverse_the_others(desk, first, staff):
    decision = build.adopted_decision(adopted_on=RAISED_ON)
    approved_funding(500, plan=first.plan, institution=first.institution, decision=decision, raised_from=3000)
    pay(desk, first, 3200)
    services.reverse_payment(payment=first.payments.get(), reason="Wrong", by=staff)

    assert "already been reversed" in reverse_on_page(desk, first.payments.get()).text
    assert [amount for _row, amount in paid()] == [2700, 200]
