"""The public edition gives what was in force on its day, and nothing that is private or undecided."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.models import Activity, Funding
from actionplans.services.paper import submit_correction
from council.models import Revocation
from council.services.modules import switch_modules
from tests.actionplans.build_plans import adopt, decide, proposed_decision
from tests.editions.plan_document.downloads import APPROVED, DRAFT, tables, word
from tests.market.build_findings import finding
from tests.reports.build_year import day
from tests.support import build
from tests.support.forms import submit_form
from tests.support.paper import approve_on_paper, drafts

pytestmark = pytest.mark.django_db
BEFORE = "1403-06-31"
AMENDMENT = {
    "title": "Trade mission",
    "objective": "Visit buyers",
    "activities": [{"number": 1, "title": "Book flights", "finish": "2024-12-01", "done_when": "Tickets"}],
    "indicators": [{"number": 1, "baseline_value": "7", "target": "300"}],
}


@pytest.fixture
def plan(draft, staff):
    decision = decide(draft.year, (draft, "approve", {}), by=staff)
    build.funding(draft, approved=5000, pledged=5000, institution=draft.lead, decision=decision)
    services.approve_year(year=draft.year, by=staff)
    draft.refresh_from_db()
    return draft


@pytest.fixture
def change(plan, staff):
    return lambda payload, act="amend": decide(plan.year, (plan, act, payload), day=day(7, 1), by=staff)


def budget(client, **query):
    return tables(word(client, **query), "Type")[0]


def test_amendment_is_printed(client, change):
    change(AMENDMENT)
    document = word(client)

    assert tables(document, "Finish") == [[["1. Book flights", "Tickets", "20 Jun 2024", "1 Dec 2024", "100"]]]
    assert tables(document, "Target") == [[["Visitors", "people", "7", "300"]]]
    assert "Approved by decision 1403/01-01 of 15 May 2024\nAmended by decision 1403/02-01" in document.text()


def test_earlier_day_is_unchanged(client, change):
    before = word(client, as_of=BEFORE).text()
    change(AMENDMENT | {"lead": build.institution("chamber", "Chamber").pk})

    assert word(client, as_of=BEFORE).text() == before


def test_dates_come_from_baseline(client, plan):
    before = word(client).text()
    Activity.objects.update(finish=day(9, 9), weight=1)

    assert word(client).text() == before


def test_plan_appears_on_its_decisions_day(client, plan):
    eve = word(client, as_of="1403-02-25").text()

    assert "No approved action plans" in eve
    assert "In planning" in eve
    assert "Export fair" in word(client, as_of="1403-02-26").text()


def test_retired_indicator_is_left_out(client, plan, change):
    build.reading(plan.indicators.get(), 9, day(4, 1))
    change({"indicators": []})

    assert "Visitors" not in word(client).text()
    assert "Visitors" in word(client, as_of=BEFORE).text()


def test_stop_counts_from_its_dates(client, change):
    change({"stopped_on": "2024-11-01"}, "stop")
    decided = word(client, as_of="1403-07-01").text()

    assert "Stopped" not in word(client, as_of=BEFORE).text()
    assert "Stopped from 1 November 2024 by decision 1403/02-01" in decided
    assert "Export fair Stopped" not in decided
    assert "Export fair Stopped" in word(client).text()


def test_backdated_stop_waits_for_decision(client, change):
    change({"stopped_on": "2024-08-01"}, "stop")

    assert "Stopped" not in word(client, as_of=BEFORE).text()


def test_revoked_amendment_is_not_named(client, change, staff):
    Revocation.objects.create(decision=change({"targets": {"1": "300"}}), reason="Mistake", by=staff)
    document = word(client)

    assert "Amended" not in document.text()
    assert tables(document, "Target")[0][0][-1] == "120"


def test_raised_line_is_one_row(client, plan):
    decision = adopt(proposed_decision(plan.year, day(7, 1)))
    build.funding(plan, approved=700, pledged=700, raised_from=5000, institution=plan.lead, decision=decision)

    assert budget(client) == [["Guild", "In cash", "5,700"], ["Total", "", "5,700"]]
    assert budget(client, as_of=BEFORE)[0] == ["Guild", "In cash", "5,000"]
    assert "Budget approved by decision 1403/02-01" in word(client).text()


def test_line_cut_to_nothing_is_left_out(client, plan, change):
    change({"reductions": [{"id": Funding.objects.get().pk, "institution": plan.lead_id, "before": 5000, "after": 0}]})

    assert "Funder" not in word(client).text()
    assert budget(client, as_of=BEFORE)[0][-1] == "5,000"


@pytest.mark.parametrize("address", [APPROVED, DRAFT])
def test_pending_changes_are_left_out(staff_client, staff, plan, address):
    before = word(staff_client, address).text()
    decision = proposed_decision(plan.year)
    services.propose_plans(decision=decision, plans=[plan], act="amend", payload=AMENDMENT, by=staff)
    build.funding(plan, raised_from=5000, institution=plan.lead, decision=decision)
    build.funding(plan)

    assert word(staff_client, address).text() == before


def test_progress_and_payments_are_left_out(client, plan):
    before = word(client).text()
    build.entry(plan.activities.get(), 37, verified=37)
    build.payment(Funding.objects.get(), 1234)

    assert word(client).text() == before


def test_staff_get_the_public_file(staff_client, plan):
    build.funding(build.plan(year=plan.year, title="Private draft"), subject="Private pledge")
    finding(title="Private finding").links.create(plan=plan)
    text = word(staff_client).text()

    assert "Export fair" in text
    assert "Private" not in text
    assert "Karimi" not in text


def test_confidential_text_is_left_out(client, draft):
    decision = build.adopted_decision(text="Secret terms", confidential_until=dt.date(2099, 1, 1))
    build.approve(draft, decision)
    text = word(client).text()

    assert decision.number in text
    assert "Secret" not in text


def test_published_finding_outlasts_its_module(client, plan):
    finding("accepted", title="No showroom").links.create(plan=plan)
    switch_modules(choices={"market": False, "tenders": False})

    assert "No showroom" in client.get("/en/progress/1403/plans/1/history/").text
    assert "Gap: No showroom" in word(client).text()


def test_paper_correction_is_no_amendment(client, draft, staff):
    approve_on_paper(draft.year, staff)
    submit_correction(year=draft.year, kind="amend", plan=draft, payload={"title": "Expo"}, reason="Misread", by=staff)
    text = word(client, as_of=BEFORE).text()

    assert "1. Expo" in text
    assert "Entered from paper minutes no. 12/345" in text
    assert "The office corrected" in text
    assert "Amended" not in text


@pytest.mark.parametrize("asked", ["soon", "1404-01-01"])
def test_wrong_day_is_explained(client, plan, asked):
    response = client.get(f"{APPROVED}.pdf", {"as_of": asked})

    assert response.status_code == 400
    assert asked in response.text


def test_pages_link_to_it(staff_client, plan):
    pages = ["/en/progress/1403/", "/en/admin/actionplans/actionplan/?year=1403"]
    decision = staff_client.get("/en/council/decisions/1403-01-01/")

    assert all(f'"{APPROVED}.docx"' in staff_client.get(page, follow=True).text for page in pages)
    assert f'"{APPROVED}.pdf?as_of=1403-02-26"' in decision.text


def test_coming_year_claims_no_future_day(client, draft, staff, time_machine):
    time_machine.move_to("2024-03-10 12:00")
    decide(draft.year, (draft, "approve", {}), day=dt.date(2024, 3, 5), by=staff)

    assert f'"{APPROVED}.pdf"' in client.get("/en/council/decisions/1403-01-01/").text
    assert "budgets as of 10 March 2024" in word(client).text()


def test_earlier_day_has_old_weights(client, plan, staff):
    added = build.plan(year=plan.year, weight=30)
    decide(plan.year, (plan, "amend", {"weight": "70"}), (added, "approve", {}), day=day(7, 1), by=staff)

    assert [row[2] for row in word(client).rows(0)[1:]] == ["70", "30", "100"]
    assert [row[2] for row in word(client, as_of=BEFORE).rows(0)[1:]] == ["100", "100"]


def test_later_translation_is_rewound(client, change):
    change(AMENDMENT)
    Activity.objects.update(done_when_en="Tickets bought")

    assert "Tickets" not in word(client, as_of=BEFORE).text()


def test_late_budget_is_explained(client, plan):
    build.funding(plan, approved=700, decision=adopt(proposed_decision(plan.year, dt.date(2025, 5, 1))))

    assert budget(client)[-1][-1] == "5,700"
    assert "approved after the end of the year" in word(client).text()


def test_deliverable_can_be_withheld(staff_client, plan, change, english):
    change(AMENDMENT)
    activity = plan.activities.get()
    withhold = reverse("admin:filing_withhold", args=["deliverable", activity.pk])
    assert withhold in staff_client.get(reverse("admin:actionplans_activity_progress", args=[activity.pk])).text

    submit_form(staff_client, withhold, {"reason": "A phone number"})
    public = word(staff_client).text() + word(staff_client, as_of=BEFORE).text()

    assert public.count("A phone number") == 2
    assert "Lease" not in public
    assert "Tickets" not in public
    assert "Tickets" in word(staff_client, DRAFT).text()


def test_corrections_are_noted_once_a_plan(client, draft, staff):
    year = draft.year
    original = approve_on_paper(year, staff)
    submit_correction(year=year, kind="date", payload={"decided_on": "2024-05-01"}, reason="Misread", by=staff)
    assert "The office corrected" in word(client).text()

    submit_correction(year=year, kind="add", plan=drafts(year, 30)[0], weights={draft: 70}, reason="Missed", by=staff)
    text = word(client).text()

    assert text.count("The office corrected") == 2
    assert text.count(f"Approved by decision {original.number} of 1 May 2024") == 2


def test_no_link_before_approval(client, plan):
    assert "plans.pdf" not in client.get("/en/progress/1403/?as_of=1403-01-31").text


def test_it_is_cached_like_a_page(client, plan):
    assert "s-maxage" in client.get(f"{APPROVED}.docx")["Cache-Control"]
