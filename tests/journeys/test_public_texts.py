"""Whoever enters a text is told beforehand that it will be public."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from accounts.services.drafts import draft_token
from council.models import InstitutionAgent, Meeting
from ideas.models import IdeaDraft
from tests.actionplans import build_plans
from tests.market import build_findings
from tests.spreadsheets.sheets import xlsx
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
ALL_TEXTS = "The texts that you enter here will be public."
PLAN = "A plan’s texts will be public"
PURPOSE = "A budget line’s purpose will be public, and is permanent once approved."
CONTACT = "A plan’s contact will be shown on its public page."
SEAT = "A member’s name, role, institution and firm will be public."
IDEA = "If the idea is adopted, its title and texts become public."
TENDER = "A tender’s details are public."
FORMS = {
    "admin:actionplans_actionplan_add": PLAN,
    "admin:council_agreement_add": ALL_TEXTS,
    "admin:council_decision_by_mail": "its title and text will be public",
    "admin:council_institution_add": ALL_TEXTS,
    "admin:council_meeting_add": ALL_TEXTS,
    "admin:council_seat_add": SEAT,
    "admin:council_section_add": ALL_TEXTS,
    "admin:handover_criterion_add": ALL_TEXTS,
    "admin:handover_duty_add": ALL_TEXTS,
    "admin:ideas_idea_add": IDEA,
    "admin:ideas_ideacall_add": ALL_TEXTS,
    "admin:market_casereason_add": ALL_TEXTS,
    "admin:market_finding_add": "Once the finding is accepted, its texts are public.",
    "admin:members_capability_add": ALL_TEXTS,
    "admin:members_network_add": ALL_TEXTS,
    "admin:reports_newsitem_add": ALL_TEXTS,
    "admin:trainings_course_add": "The course’s texts will be public",
    "market:need_new": "Once the request is open, its texts are public",
    "market:purchase_new": TENDER,
}


def preview(client, url, rows):
    return submit_form(client, url, {"file": SimpleUploadedFile("list.xlsx", xlsx(rows))})


@pytest.mark.parametrize("name", FORMS)
def test_form_says_so(client, person_in, name):
    build.year()
    build.institution()
    client.force_login(person_in("staff", is_superuser=True))
    assert FORMS[name] in client.get(reverse(name)).text


def test_plan_editor_says_so(desk):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    page = desk.get(reverse("admin:actionplans_edit", args=[plan.pk])).text
    assert PLAN in page
    assert PURPOSE in page
    assert "Shown on the public page." in page


def test_plan_import_says_so(desk):
    build_plans.planning_year()
    build.institution(name="Park")
    heads = ["برنامه", "فعالیت", "رابط", "نهاد تأمین‌کننده", "مبلغ (ریال)", "بابت"]
    rows = [heads, ["Market", "Fair", "Sara", "Park", 50_000_000, "Rent of the hall"]]
    page = preview(desk, reverse("admin:actionplans_import", args=[1403]), rows).text
    assert PLAN in page
    assert CONTACT in page
    assert PURPOSE in page
    assert "Rent of the hall" in page


def test_imported_lead_becomes_public_contact(desk):
    build_plans.planning_year()
    rows = [["برنامه", "فعالیت", "مسئول"], ["Market", "Fair", "خانم کاظمی"]]
    page = preview(desk, reverse("admin:actionplans_import", args=[1403]), rows)
    assert "this is a person: use as the public contact" in page.source


def test_monthly_form_says_so(desk):
    url = reverse("admin:actionplans_actionplan_progress", args=[build_findings.approved_plan().pk])
    assert "Every text on this page is public once you save." in desk.get(url).text


def test_reading_import_says_so(desk):
    indicator = build_findings.approved_plan().indicators.get()
    rows = [["شاخص", "مقدار", "تاریخ", "توضیح"], [indicator.title, 5, "1403/04/01", "Counted"]]
    page = preview(desk, reverse("admin:actionplans_indicatorreading_import"), rows)
    assert "The readings and their notes are public at once" in page.text


def test_seat_import_says_so(staff_client):
    build.institution(name="Park")
    rows = [["نام", "نقش", "نهاد", "تاریخ شروع", "حق رأی"], ["Sara", "رئیس", "Park", "1403/01/15", "بله"]]
    assert SEAT in preview(staff_client, reverse("admin:council_seat_import"), rows).text


def test_lead_institution_is_told(client, council_member):
    plan = build_findings.approved_plan(lead=build.institution())
    InstitutionAgent.objects.create(institution=plan.lead, user=council_member)
    client.force_login(council_member)
    assert "your text becomes public" in client.get(reverse("actionplans:own")).text


def test_meeting_board_says_so(desk):
    meeting = build.meeting(state=Meeting.State.DRAFT)
    page = desk.get(reverse("admin:council_meeting_board", args=[meeting.pk])).text
    assert "Except for working notes, what you enter here will be public." in page


def test_caption_form_says_so(desk):
    evidence = build_findings.entry(build_findings.approved_plan()).evidence.get()
    page = desk.get(reverse("admin:actionplans_evidence_change", args=[evidence.pk])).text
    assert "The caption is public, unless it is the name of a private file." in page


def test_idea_form_says_so(client):
    token = draft_token(IdeaDraft.objects.create(contact="thinker@example.org"))
    assert IDEA in client.get(reverse("ideas:submit_draft", args=[token])).text
