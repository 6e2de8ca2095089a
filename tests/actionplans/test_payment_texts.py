"""A payment's note is private. The reason for its reversal is public, and can be withheld."""

import pytest
from django.contrib.auth.models import Permission
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from actionplans import services
from actionplans.models import Payment
from filing.models import StateChange, Withholding
from tests.actionplans import build_money
from tests.spreadsheets.sheets import xlsx
from tests.support import build
from tests.support.forms import submit_form
from tests.support.static_copy import make_copy

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
IMPORT = "/en/admin/actionplans/payment/import/"
SECRET = "Karimzadeh"
WHY = "Personal details"
HISTORY = "/progress/1403/plans/1/history/"
PUBLIC = [HISTORY, f"/en{HISTORY}", "/api/v1/payments", "/api/v1/payments/1403/1/1/1", "/open-data/payments.csv"]


@pytest.fixture
def funding():
    return build_money.approved_funding(10_000_000, plan=build_money.approved_plan(number=1, title="Market"))


def public_pages_with(text):
    responses = {url: Client().get(url, follow=True) for url in PUBLIC}
    assert {response.status_code for response in responses.values()} == {200}
    return [url for url, response in responses.items() if text in response.getvalue().decode()]


def payments_url(funding):
    return reverse("admin:actionplans_funding_payments", args=[funding.pk])


def step_url(step, name, row):
    return reverse(f"admin:filing_{step}", args=[name, row.pk])


def preview(client, *notes):
    rows = [["Market", 1_000_000 + day, f"1403/04/0{day}", note] for day, note in enumerate(notes, 1)]
    file = SimpleUploadedFile("list.xlsx", xlsx([["برنامه", "مبلغ (ریال)", "تاریخ", "شرح"], *rows]))
    return confirm_received(submit_form(client, IMPORT, {"file": file}))


def confirm_received(page):
    """The import asks about descriptions that it does not understand."""
    options = page.tree.xpath("//option[starts-with(., 'Paid by the funder')]")
    answers = {option.getparent().name: option.get("value") for option in options}
    return press(page, "answer", answers) if answers else page


def press(page, act, values=None):
    return page.form(button=("act", act)).submit({"act": act, **(values or {})})


def test_typed_note_is_private(desk, funding):
    values = {"amount": "1000000", "paid_on": "1403/04/01", "note": SECRET}
    submit_form(desk, payments_url(funding), values).accepted()
    assert public_pages_with(SECRET) == []
    assert SECRET in desk.get(payments_url(funding)).text


def test_imported_note_is_private(desk, funding):
    press(preview(desk, SECRET), "write")
    assert Payment.objects.get().note == SECRET
    assert public_pages_with(SECRET) == []


def test_import_leaves_the_purpose_alone(desk, funding):
    press(preview(desk, SECRET), "write")
    assert Payment.objects.get().funding.subject == funding.subject


def test_open_data_keeps_an_empty_note(client, funding):
    build.payment(funding, note=SECRET)
    assert client.get("/api/v1/payments", follow=True).json()["rows"][0]["note"] == ""


def test_website_copy_has_no_note(funding):
    build.payment(funding, 7_654_321, note=SECRET)
    copy = make_copy()
    assert copy.containing("7654321")
    assert copy.containing(SECRET) == []


def test_note_is_not_searched_or_logged(desk, client, funding):
    press(preview(desk, f"Payee {SECRET}"), "write")
    assert SECRET not in client.get("/en/search/", {"q": "Payee"}).text
    assert SECRET not in str(list(StateChange.objects.values()))


def test_plan_tab_needs_the_payments_permission(desk, facilitator, funding):
    build.payment(funding, note=SECRET)
    url = reverse("admin:actionplans_plan_budget", args=[funding.plan_id])
    assert SECRET in desk.get(url).text
    permission = Permission.objects.get(content_type__app_label="actionplans", codename="view_payment")
    permission.group_set.clear()
    page = desk.get(url)
    assert page.status_code == 200
    assert SECRET not in page.text


def test_stored_withholding_of_a_note_is_harmless(desk, funding):
    payment = build.payment(funding, note=SECRET)
    Withholding.objects.create(model="actionplans.payment", row_id=payment.pk, reason=WHY, role="facilitator")
    assert public_pages_with(WHY) == []
    assert SECRET in desk.get(payments_url(funding)).text
    assert desk.get(reverse("admin:actionplans_payment_change", args=[payment.pk])).status_code == 200


def test_reversal_reason_is_withheld(desk, facilitator, funding):
    reversal = services.reverse_payment(payment=build.payment(funding), reason=SECRET, by=facilitator)
    url = step_url("withhold", "payment-reversal", reversal)
    assert url in desk.get(payments_url(funding)).text
    assert public_pages_with(SECRET) == PUBLIC

    submit_form(desk, url, {"reason": WHY}).accepted()

    assert public_pages_with(SECRET) == []
    assert public_pages_with(WHY) == PUBLIC


def test_supervisor_cannot_withhold_a_reason(supervisor_client, facilitator, funding):
    reversal = services.reverse_payment(payment=build.payment(funding), reason=SECRET, by=facilitator)
    url = step_url("withhold", "payment-reversal", reversal)
    assert url not in supervisor_client.get(payments_url(funding)).text
    assert supervisor_client.get(url).status_code == 403
