"""Decisions from before the portal are entered from paper, and give no way around the council."""

import datetime as dt

import pytest
from django.core.exceptions import PermissionDenied, ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone, translation

from actionplans import services
from actionplans.services.earlier_approval import obstacle, record_earlier_approval
from actionplans.services.opening import open_year
from actionplans.services.returns import withdraw_report
from council.models import Cluster, Decision, Meeting, ProgramYear
from council.services import revoke_decision
from council.services.moving import move_to_meeting
from council.services.paper_decisions import Paper
from editions.domain.document.handover import sign_off
from editions.domain.handover_text import handover_sentence
from filing.models import ImportBatch
from handover.services import earlier_handover, propose_closing, withdraw_closing
from handover.services.earlier_handover import record_earlier_handover
from persian.jalali import today
from post.models import Message
from reports.domain.wording.words import Words
from reports.hooks import following
from tests.filing.sending import go_on, send
from tests.support import build
from tests.support.forms import submit_form
from tests.support.world import PDF

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
URL = "/en/admin/earlier-decision/"
NOTE = "Entered from paper minutes no. 12/345 by industrial parks staff"
DAY = build.APPROVAL_DAY


def scan():
    return SimpleUploadedFile("minutes.pdf", PDF)


def paper(day=DAY):
    return Paper(day, "12/345", scan())


def typed(**values):
    return {"decided_on": "1403/02/26", "number": "۱۲/۳۴۵", "scan": scan()} | values


@pytest.fixture
def plan():
    plan = build.plan(year=build.year(state="planning"))
    build.activity(plan)
    build.funding(plan, pledged=5_000_000)
    return plan


@pytest.fixture
def decision(plan, staff):
    return record_earlier_approval(year=plan.year, paper=paper(), by=staff)


def test_one_form_starts_the_year(plan, staff_client):
    build.seat(email="member@example.org")
    submit_form(staff_client, URL, typed(), twice=True)

    plan.refresh_from_db()
    assert plan.approved_by == Decision.objects.get()
    assert plan.approved_by.paper_note == NOTE
    assert plan.year.state == "running"
    assert plan.year.approved_on == DAY
    assert plan.fundings.get().approved == 5_000_000
    assert not Meeting.objects.exists()
    assert not Message.objects.exists()


def test_typed_plans_lead_to_recording(plan, staff_client):
    assert submit_form(staff_client, URL, typed()).url == "/en/admin/actionplans/progress/?year=1403"


def test_imported_plans_lead_to_importing(desk, staff_client):
    build.year(state="planning")
    go_on(desk, send(desk, reverse("admin:actionplans_import", args=[1403]), b"Plan\nMarket\n", "plans.csv"))
    assert submit_form(staff_client, URL, typed()).url == "/en/admin/actionplans/progress/import/1403/"


def test_followers_get_no_news(plan, decision):
    now = timezone.now()
    assert not list(following.decisions({plan.pk: plan.key}, now - dt.timedelta(days=1), now))


def test_pages_name_the_origin(plan, decision, staff_client, subtests):
    for url in [
        reverse("council:decision_detail", args=[decision.slug]),
        reverse("council:decision_list"),
        reverse("council:feed"),
        "/en/council/decisions.csv",
        "/en/council/meetings/1403-00/",
        "/en/progress/1403/",
        f"/en/progress/1403/plans/{plan.number}/",
        reverse("admin:council_decision_changelist"),
        reverse("admin:council_decision_change", args=[decision.pk]),
    ]:
        with subtests.test(url):
            assert NOTE in staff_client.get(url).getvalue().decode()


def test_not_listed_as_a_ballot(decision, staff_client):
    assert NOTE not in staff_client.get("/en/council/decisions/?kind=by_mail").text
    assert staff_client.get(reverse("admin:council_decision_ballot", args=[decision.pk])).status_code == 404


def test_api_names_the_origin(decision, client):
    row = client.get(f"/api/v1/decisions/{decision.slug}").json()
    assert row["is_from_paper"]
    assert not row["is_by_mail"]
    assert row["paper_number"] == "12/345"
    assert row["entered_by_en"] == "industrial parks staff"
    assert row["present"] is None


def test_scan_is_public_once_released(decision, staff_client):
    url, page = reverse("filing:file", args=[decision.paper_minutes.scan_id]), f"/en/council/decisions/{decision.slug}/"
    assert Client().get(url).status_code != 200
    assert url not in Client().get(page).text

    submit_form(staff_client, URL, button="release")
    assert Client().get(url).getvalue() == PDF
    assert url in Client().get(page).text

    submit_form(staff_client, URL, button="hide")
    assert Client().get(url).status_code != 200


def test_seat_holder_sees_the_scan(decision, client):
    client.force_login(build.seat(user=build.user()).user)
    url = reverse("filing:file", args=[decision.paper_minutes.scan_id])
    assert url in client.get(reverse("council:desk")).text
    assert client.get(url).getvalue() == PDF


def test_only_staff_record(plan, facilitator):
    with pytest.raises(PermissionDenied):
        record_earlier_approval(year=plan.year, paper=paper(), by=facilitator)


def test_only_staff_revoke(decision, desk):
    assert desk.post(reverse("admin:council_decision_revoke", args=[decision.pk]), {"why": "No"}).status_code == 403


def test_bad_input_is_refused(plan, staff_client, case):
    Cluster.objects.update(set_up_on=DAY + dt.timedelta(days=1))
    seen = staff_client.get(URL).context["seen"]
    for values, error in [
        ({"decided_on": "1403/02/28"}, "For a later decision, hold a meeting"),
        ({"decided_on": "1401/12/29"}, "must be between"),
        ({"decided_on": "1404/01/01"}, "must be between"),
        ({"scan": SimpleUploadedFile("minutes.csv", b"a,b\n1,2\n")}, "must be a PDF or a photo"),
        ({"scan": ""}, "Choose a file"),
    ]:
        with case(error=error), translation.override("en"):
            response = staff_client.post(URL, typed(seen=seen, **values))
            assert error in str(response.context["form"].errors)
            assert "۱۲/۳۴۵" in response.text
            assert not Decision.objects.exists()


def test_day_of_setup_is_accepted(plan, staff_client, client):
    Cluster.objects.update(set_up_on=DAY)
    meeting = build.meeting(held_on=DAY, state="published")

    submit_form(staff_client, URL, typed()).accepted()

    assert "decided this outside the portal" in client.get("/en/council/decisions/1403-00-01/").text
    assert "/decisions/1403-00-01/" in client.get(f"/en/council/meetings/{meeting.key}/").text


def test_changed_budget_is_refused(plan, staff_client):
    seen = staff_client.get(URL).context["seen"]
    plan.fundings.update(pledged=9)
    assert "changed after this page was opened" in staff_client.post(URL, typed(seen=seen)).text


def test_unbalanced_year_records_nothing(plan, staff):
    plan.year.plans.update(weight=60)
    with pytest.raises(ValidationError, match="must add up to 100"):
        record_earlier_approval(year=plan.year, paper=paper(), by=staff)
    assert not Decision.objects.exists()


def test_year_must_have_begun(plan, staff):
    Cluster.objects.update(set_up_on=plan.year.start - dt.timedelta(days=1))
    with pytest.raises(ValidationError, match="had not begun"):
        record_earlier_approval(year=plan.year, paper=paper(dt.date(2024, 1, 1)), by=staff)


def test_second_approval_is_refused(plan, decision, staff):
    with pytest.raises(ValidationError, match="already approved"):
        record_earlier_approval(year=plan.year, paper=paper(), by=staff)


def test_proposed_year_stays_with_council(plan, staff):
    proposed = build.decision()
    [proposal] = services.propose_plans(decision=proposed, plans=[plan], by=staff)
    services.withdraw_proposal(proposal=proposal, by=staff)
    assert "put to the council" in obstacle(plan.year)

    proposed.delete()
    plan.fundings.all().delete()
    plan.activities.all().delete()
    plan.delete()
    assert "put to the council" in obstacle(plan.year)


def test_draft_agenda_can_be_withdrawn(plan, staff):
    proposed = build.decision(build.agenda_item(build.meeting(state="draft")))
    [proposal] = services.propose_plans(decision=proposed, plans=[plan], by=staff)
    assert "put to the council" in obstacle(plan.year)

    services.withdraw_proposal(proposal=proposal, by=staff)
    assert not obstacle(plan.year)


def test_revoke_and_record_again(plan, decision, staff_client):
    build.meeting(state="published")
    submit_form(staff_client, URL, button="release")
    submit_form(staff_client, reverse("admin:council_decision_revoke", args=[decision.pk]), {"why": "Wrong paper"})
    assert ProgramYear.objects.get().state == "planning"
    assert plan.fundings.get().approved is None
    assert Client().get(reverse("filing:file", args=[decision.paper_minutes.scan_id])).status_code != 200

    submit_form(staff_client, URL, typed(decided_on="1402/12/20"))
    plan.refresh_from_db()
    assert plan.approved_by.number == "1403/00-02"
    assert plan.year.approved_on == dt.date(2024, 3, 10)


def test_progress_blocks_revocation(plan, decision, staff):
    build.entry(plan.activities.get())
    with pytest.raises(ValidationError):
        revoke_decision(decision=decision, by=staff, why="Wrong paper")
    assert ProgramYear.objects.get().state == "running"


def test_declared_handover(staff_client, staff):
    build.cluster(stage="handed_over")
    submit_form(staff_client, f"{URL}?subject=handover", typed(decided_on="1404/01/20"))
    assert Cluster.objects.get().handed_over_on == dt.date(2025, 4, 9)
    assert NOTE in Client().get("/en/handover/").text
    assert NOTE in handover_sentence({"handed_over": sign_off()}, Words())
    assert open_year(by=staff, expected=1405).is_network_year

    revoke_decision(decision=Decision.objects.get(number="1403/00-01"), by=staff, why="Wrong date")
    assert Cluster.objects.get().handed_over_on is None


def test_reports_do_not_hold_a_handover(staff, supervisor):
    build.cluster(stage="handed_over")
    withdraw_report(row=build.entry(build.activity(build.plan())), reason="Mistake", by=staff)
    revoke_decision(decision=record_earlier_handover(paper=paper(), by=staff), by=staff, why="Wrong date")
    assert Cluster.objects.get().handed_over_on is None


def test_handover_limits(staff, case):
    for stage, day, error in [
        ("running", DAY, "did not declare"),
        ("handed_over", today() + dt.timedelta(days=1), "up to the day of setup"),
        ("handed_over", dt.date(2020, 1, 1), "first day"),
    ]:
        with case(error=error), translation.override("en"):
            build.cluster(stage=stage)
            with pytest.raises(ValidationError, match=error):
                record_earlier_handover(paper=paper(day), by=staff)


def test_rejected_handover_stays_rejected(staff):
    build.cluster(stage="handed_over")
    propose_closing(decision=build.decision(), by=staff)
    assert "put to the council" in earlier_handover.obstacle(Cluster.objects.get())

    Decision.objects.update(state="rejected")
    withdraw_closing(decision=Decision.objects.get(), by=staff)
    with pytest.raises(ValidationError, match="put to the council"):
        record_earlier_handover(paper=paper(), by=staff)


def propose_and_withdraw(plan, staff):
    [proposal] = services.propose_plans(decision=build.decision(), plans=[plan], by=staff)
    services.withdraw_proposal(proposal=proposal, by=staff)


def test_undone_import_stays_with_council(staff, desk):
    year, url = build.year(state="planning"), reverse("admin:actionplans_import", args=[1403])
    go_on(desk, send(desk, url, b"Plan,Activity\nMarket,Fair\n", "plans.csv"))
    propose_and_withdraw(year.plans.get(), staff)

    submit_form(desk, f"{url}?undo={ImportBatch.objects.get().pk}", {"reason": "Wrong file"})
    assert not year.plans.exists()
    assert "put to the council" in obstacle(year)


def test_reopened_year_stays_with_council(staff, staff_client):
    plan = build.plan(year=build.year(1402, state="planning"))
    build.activity(plan, start=plan.year.start, finish=plan.year.end)
    propose_and_withdraw(plan, staff)
    plan.activities.all().delete()
    plan.delete()

    staff_client.post(reverse("admin:council_programyear_delete", args=[plan.year_id]), {"post": "yes"})
    assert "put to the council" in obstacle(open_year(by=staff, expected=1402))
    assert not obstacle(open_year(by=staff, expected=1401))


def test_moved_proposal_stays_with_council(plan, staff):
    proposed = build.decision()
    services.propose_plans(decision=proposed, plans=[plan], by=staff)
    move_to_meeting(item=proposed.agenda_item, meeting=build.meeting(state="draft"), by=staff)

    services.withdraw_proposal(proposal=plan.proposals.get(), by=staff)
    assert "put to the council" in obstacle(plan.year)


@pytest.mark.parametrize(("state", "is_refused"), [("draft", False), ("called", True)])
def test_withdrawn_handover(staff, state, is_refused):
    build.cluster(stage="handed_over")
    proposed = build.decision(build.agenda_item(build.meeting(state=state)))
    propose_closing(decision=proposed, by=staff)

    withdraw_closing(decision=proposed, by=staff)
    assert bool(earlier_handover.obstacle(Cluster.objects.get())) == is_refused


@pytest.mark.parametrize(("state", "is_refused"), [("draft", False), ("called", True)])
def test_proposal_deleted_from_later_meeting(staff, state, is_refused):
    plan = build.plan(year=build.year(1402, state="planning"))
    build.activity(plan, start=plan.year.start, finish=plan.year.end)
    decision = build.decision(build.agenda_item(build.meeting(state=state)))
    [proposal] = services.propose_plans(decision=decision, plans=[plan], by=staff)

    services.withdraw_proposal(proposal=proposal, by=staff)
    decision.delete()

    assert bool(obstacle(plan.year)) == is_refused
