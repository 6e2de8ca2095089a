"""A payment's note and the reason for its reversal are announced as public, and can be withheld."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from actionplans import services
from actionplans.hooks.public_content import PAYMENT
from actionplans.models import Payment
from filing.models import ImportBatch, StateChange, Withholding
from filing.withholding.services import withhold
from tests.actionplans import build_money
from tests.spreadsheets.sheets import xlsx
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
IMPORT = "/en/admin/actionplans/payment/import/"
SECRET = "09161234567"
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
    options = page.tree.xpath("//option[normalize-space()='Received: import it']")
    answers = {option.getparent().name: option.get("value") for option in options}
    return press(page, "answer", answers) if answers else page


def press(page, act, values=None):
    return page.form(button=("act", act)).submit({"act": act, **(values or {})})


def undo_url():
    return f"{IMPORT}?undo={ImportBatch.objects.get().pk}"


def test_note_is_withheld_and_restored(desk, funding):
    payment = build.payment(funding, note=SECRET)
    assert step_url("withhold", "payment", payment) in desk.get(payments_url(funding)).text

    submit_form(desk, step_url("withhold", "payment", payment), {"reason": WHY}).accepted()
    assert public_pages_with(SECRET) == []
    assert public_pages_with(WHY) == PUBLIC

    submit_form(desk, step_url("restore", "payment", payment), {"reason": "Checked"}).accepted()
    assert public_pages_with(SECRET) == PUBLIC


def test_reversal_reason_is_withheld(desk, facilitator, funding):
    reversal = services.reverse_payment(payment=build.payment(funding), reason=SECRET, by=facilitator)
    url = step_url("withhold", "payment-reversal", reversal)
    assert url in desk.get(payments_url(funding)).text
    assert public_pages_with(SECRET) == PUBLIC

    submit_form(desk, url, {"reason": WHY}).accepted()

    assert public_pages_with(SECRET) == []
    assert public_pages_with(WHY) == PUBLIC


def test_same_note_is_withheld_too(desk, funding):
    first, _second = (build.payment(funding, note=SECRET) for _part in range(2))
    submit_form(desk, step_url("withhold", "payment", first), {"reason": WHY}).accepted()
    assert public_pages_with(SECRET) == []


def test_clerk_still_reads_the_note(desk, facilitator, funding):
    payment = build.payment(funding, note=SECRET)
    withhold(content=PAYMENT, row=payment, reason=WHY, by=facilitator)
    page = desk.get(payments_url(funding)).text
    assert SECRET in page
    assert WHY in page
    assert step_url("restore", "payment", payment) in page


def test_supervisor_cannot_withhold_a_note(supervisor_client, funding):
    url = step_url("withhold", "payment", build.payment(funding, note=SECRET))
    assert url not in supervisor_client.get(payments_url(funding)).text
    assert supervisor_client.get(url).status_code == 403


def test_preview_announces_the_column(desk, funding):
    assert "The text under “شرح” will be public" in preview(desk, SECRET).text


def test_column_can_be_left_out(desk, funding):
    matching = press(preview(desk, SECRET), "match")
    [box] = matching.tree.xpath("//select[option[@value='note'][@selected]]/@name")
    page = confirm_received(press(matching, "answer", {box: ""}))
    assert "will be public" not in page.text
    press(page, "write")
    assert Payment.objects.get().note == ""


def test_undo_withholds_every_note(desk, facilitator, funding):
    press(preview(desk, f"{SECRET} 1", f"{SECRET} 2"), "write")
    services.reverse_payment(payment=Payment.objects.earliest("pk"), reason="Entered twice", by=facilitator)
    assert "All the imported notes will be withheld" in desk.get(undo_url()).text

    submit_form(desk, undo_url(), {"reason": "Wrong file"}).accepted()

    assert public_pages_with(SECRET) == []
    logged = StateChange.objects.filter(new="text withheld").values_list("object_key", flat=True)
    assert sorted(logged) == ["1403/1/f1/p1", "1403/1/f1/p2"]


def test_undo_skips_empty_and_withheld_notes(desk, facilitator, funding):
    build.payment(funding, note="Typed by hand")
    press(preview(desk, "Voucher 1", None, "Voucher 2"), "write")
    withhold(content=PAYMENT, row=Payment.objects.get(note="Voucher 1"), reason=WHY, by=facilitator)

    submit_form(desk, undo_url(), {"reason": "Wrong file"}).accepted()

    assert list(Withholding.objects.order_by("pk").values_list("reason", flat=True)) == [WHY, "The import was undone."]
    assert StateChange.objects.filter(new="text withheld").count() == 2
