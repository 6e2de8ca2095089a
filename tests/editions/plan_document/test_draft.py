"""The draft edition, for those who may see drafts."""

import pytest
from django.contrib.auth.models import Permission
from django.urls import reverse

from actionplans import services
from actionplans.models import Activity
from tests.actionplans.build_plans import proposed_decision
from tests.editions.plan_document.downloads import APPROVED, DRAFT, pages, squeezed, tables, word
from tests.market.build_findings import finding
from tests.reports.build_year import day
from tests.support import build

pytestmark = pytest.mark.django_db


def test_pledges_are_totalled_apart(staff_client, draft):
    build.funding(draft, pledged=700)
    approved = build.plan(year=draft.year, title="Training", weight=40)
    build.activity(approved, responsible="Rahimi")
    build.approve(approved)
    build.funding(approved, approved=5000)
    document = word(staff_client, DRAFT)

    assert document.rows(0) == [
        ["Action plan", "Lead institution", "Weight (%)", "Approved (rials)", "Pledged (rials)"],
        ["1. Export fair Draft", "Guild", "100", "—", "700"],
        ["2. Training", "", "40", "5,000", "—"],
        ["Total", "", "140", "5,000", "700"],
    ]
    assert "will add up to 100" in document.text()
    assert "Responsible: Karimi" in document.text()
    assert "Responsible: Rahimi" in document.text()


def test_rejected_records_are_left_out(staff_client, draft):
    before = word(staff_client, DRAFT).text()
    build.funding(draft, decision=build.decision(state="rejected"))
    build.funding(draft, raised_from=5)
    build.indicator(draft, is_removed=True)
    finding("rejected").links.create(plan=draft)

    assert word(staff_client, DRAFT).text() == before


def test_blank_start_follows_the_meeting(staff_client, staff, draft):
    Activity.objects.update(start=draft.year.start, is_start_blank=True)
    services.propose_plans(decision=proposed_decision(draft.year, day(4, 10)), plans=[draft], by=staff)
    document = word(staff_client, DRAFT)

    assert "1. Export fair Proposed" in document.text()
    assert tables(document, "Start")[0][0][2] == "On approval"
    assert tables(document, "Far\n19 Apr")[0][0][1:7] == ["", "", "", "×", "×", ""]


def test_blank_dates_need_no_schedule(staff_client, draft):
    Activity.objects.update(start=draft.year.start, finish=draft.year.end, is_start_blank=True)

    assert "Schedule" not in word(staff_client, DRAFT).text()


def test_every_page_is_marked_and_dated(staff_client, draft):
    found = pages(staff_client, DRAFT)

    assert len(found) == 2
    assert all(squeezed("2024/25 Draft") in page for page in found)
    assert all(squeezed("Prepared on 12 January 2027") in page for page in found)
    assert word(staff_client, DRAFT).text().startswith("Action-plan document 2024/25 Draft")


def test_it_is_never_cached(staff_client, draft):
    assert "no-store" in staff_client.get(f"{DRAFT}.docx")["Cache-Control"]


def test_it_follows_permissions(client, draft):
    build.funding(draft)
    user = build.user()
    client.force_login(user)
    assert client.get(f"{DRAFT}.docx").status_code == 403

    user.user_permissions.add(Permission.objects.get(codename="view_actionplan"))
    text = word(client, DRAFT).text()

    assert "Karimi" not in text
    assert "Pledged" not in text


def test_planning_page_offers_only_the_draft(staff_client, draft, english):
    page = staff_client.get(reverse("admin:actionplans_year", args=[1403])).text

    assert f"{DRAFT}.pdf" in page
    assert f"{APPROVED}.pdf" not in page
