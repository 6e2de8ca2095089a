"""A private number is refused where somebody types it into a public text, and what was typed stays."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans.models import ActionPlan, LeadReport, PaymentReversal, PlanProposal, ProgressEntry
from council.models import AgendaItem, Decision, Institution, InstitutionAgent, Meeting, Seat
from filing.models import Withholding
from reports.models.news import NewsItem
from tests.actionplans import approved_plan, build_money, build_plans, editing
from tests.actionplans.lead_files import build_year, collect, filled
from tests.actionplans.progress_files import press_import
from tests.council.editing import decide, errors, send, stands
from tests.handover import build_handover
from tests.simulation.browser import Browser
from tests.spreadsheets.sheets import xlsx
from tests.support import build
from tests.support.forms import submit_form
from tests.support.private_numbers import CARD, PHONE, TEXT

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
REFUSAL = "This text will be public, so it cannot have a mobile number"
CHECKED = "checked for mobile numbers, IBANs, card numbers and labelled national codes, but not for landlines"
SPELLINGS = ["0916 - 555 6677", "۰۹۱۶/۷۷۷/۸۸۹۹", "+98 (916) 222 3344", "همراه 9163334455"]


def marked(page):
    """The text in each box that is marked as wrong."""
    return [(box.value or "").strip() for box in page.tree.xpath("//*[@aria-invalid='true']")]


def preview(client, url, rows):
    return submit_form(client, url, {"file": SimpleUploadedFile("list.xlsx", xlsx(rows))})


def test_reason_for_reversing_a_payment(desk):
    reason = f"کارت {CARD} تماس {PHONE}"
    payment = build.payment(build_money.approved_funding())
    page = submit_form(desk, reverse("admin:actionplans_payment_reverse", args=[payment.pk]), {"reason": reason})
    assert marked(page) == [reason]
    assert f"Remove {CARD}, {PHONE}." in page.text
    assert not PaymentReversal.objects.exists()


def test_reason_for_withholding(desk):
    entry = build.entry(build_money.approved_plan().activities.get(), narrative="Done")
    page = submit_form(desk, reverse("admin:filing_withhold", args=["report", entry.pk]), {"reason": TEXT})
    assert marked(page) == [TEXT]
    assert not Withholding.objects.exists()


def test_agenda_item(desk):
    item = build.agenda_item(build.meeting())
    response = send(desk, item.meeting, **{f"item-{item.pk}-text": TEXT})
    assert REFUSAL in errors(response)[f"item-{item.pk}-text"][0]
    assert stands(response)[f"item-{item.pk}-text"] == TEXT
    assert AgendaItem.objects.get().text == ""


def test_working_notes_may_hold_one(desk):
    item = build.agenda_item(build.meeting())
    send(desk, item.meeting, **{f"item-{item.pk}-notes": TEXT})
    assert AgendaItem.objects.get().notes == TEXT


def test_reason_for_deferring(desk):
    decision = build_money.open_decision()
    page = decide(desk, decision, "defer", why=TEXT).text
    assert REFUSAL in page
    assert f'value="{TEXT}"' in page
    assert Decision.objects.get().state == "proposed"


def test_amendment_is_checked_before_it_waits(desk, facilitator, time_machine):
    time_machine.move_to(approved_plan.NOW)
    plan = approved_plan.running_plan(facilitator)
    build.meeting(held_on=approved_plan.MEETING_DAY, state=Meeting.State.DRAFT)
    desk.force_login(facilitator)
    page = submit_form(desk, editing.url(plan, "edit"), {"activities-0-done_when": TEXT})
    assert marked(page) == [TEXT]
    assert not PlanProposal.objects.filter(act="amend").exists()


def test_plans_contact_may_hold_one(desk):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    editing.edit(desk, plan, contact=TEXT)
    assert ActionPlan.objects.get().contact == TEXT


def test_news_may_hold_one(desk):
    submit_form(desk, reverse("admin:reports_newsitem_add"), {"title": "Fair", "text": TEXT}).accepted()
    assert NewsItem.objects.get().text == TEXT


def test_leads_own_report(client, council_member):
    plan = build_year()
    InstitutionAgent.objects.create(institution=plan.lead, user=council_member)
    client.force_login(council_member)
    prefix = f"a{plan.activities.first().pk}"
    page = submit_form(client, reverse("actionplans:own"), {f"{prefix}-percent": "20", f"{prefix}-text": TEXT})
    assert marked(page) == [TEXT]
    assert not LeadReport.objects.exists()


@pytest.mark.parametrize("name", ["note", "caption"])
def test_assessment(supervisor_client, name):
    prefix = f"c{build_handover.criterion().pk}"
    values = {f"{prefix}-score": "3", f"{prefix}-note": "Seen", f"{prefix}-{name}": TEXT}
    assert marked(submit_form(supervisor_client, reverse("admin:handover_assess_list"), values)) == [TEXT]


@pytest.mark.parametrize("spelling", SPELLINGS, ids=["spaced", "slashed", "bracketed", "bare"])
def test_leads_sheet_marks_each_spelling(facilitator, spelling):
    plan = build_year()
    clerk = Browser(facilitator, lambda: None)
    page = collect(clerk, filled(clerk, plan.lead, Survey=[20, spelling], Fair=[30, "Landline 061-33334444"]))
    assert marked(page) == [spelling]
    assert CHECKED in page.text

    press_import(page)

    assert not ProgressEntry.objects.exists()


def test_plan_import_refuses_one(desk):
    build_plans.planning_year()
    page = preview(desk, reverse("admin:actionplans_import", args=[1403]), [["برنامه", "فعالیت"], ["Market", TEXT]])
    assert f"Remove {PHONE}." in page.text


def test_plan_import_names_what_it_checked(desk):
    build_plans.planning_year()
    page = preview(desk, reverse("admin:actionplans_import", args=[1403]), [["برنامه", "فعالیت"], ["Market", "Fair"]])
    assert CHECKED in page.text


def test_reading_import_names_what_it_checked(desk):
    build_year()
    rows = [["Indicator", "As of", "Value", "Note"], ["Buyers", "1403/06/31", 12, "Counted"]]
    assert CHECKED in preview(desk, reverse("admin:actionplans_indicatorreading_import"), rows).text


def seat_preview(client, person, institution):
    build.institution(name="Park")
    rows = [["نام", "نقش", "نهاد", "تاریخ شروع", "حق رأی"], [person, "رئیس", institution, "1403/01/15", "بله"]]
    return preview(client, reverse("admin:council_seat_import"), rows)


def test_seat_import_refuses_one(staff_client):
    assert f"Remove {PHONE}." in seat_preview(staff_client, TEXT, "Park").text
    assert not Seat.objects.exists()


def test_seat_import_names_what_it_checked(staff_client):
    assert CHECKED in seat_preview(staff_client, "Sara", "Park").text


def test_import_adds_no_institution_named_with_one(staff_client):
    page = seat_preview(staff_client, "Sara", f"Union {PHONE}")
    [option] = page.tree.xpath("//option[starts-with(@value, '+')]")
    answer = {"act": "answer", option.xpath("ancestor::select")[0].name: option.get("value")}
    page = page.form(button=("act", "answer")).submit(answer)
    assert f"Remove {PHONE}." in page.text
    assert Institution.objects.count() == 1
