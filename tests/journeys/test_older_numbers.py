"""No step is refused for a private number that is already stored: it masks the number, and its page says so."""

import datetime as dt
import json
from contextlib import nullcontext

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from actionplans import services
from actionplans.importing.undo import UndoPlans, snapshot
from actionplans.models import ActionPlan, Activity, BaselineWords, Evidence, PlanProposal, ProgressEntry
from council.domain.minutes.check import faults
from council.models import AgendaItem, BallotPaper, Comment, Decision, Meeting, Minutes, Remark, Section
from council.services import adopt_decision, propose_by_mail
from filing.uploads import store_file
from handover.models import AssessmentEvidence
from ideas.models import Idea
from market.models import ProcurementCase
from spreadsheets.importing.undo import record_import
from tests.actionplans import approved_plan, build_desk, build_money, build_plans, editing
from tests.council import build_proposals, voting_by_mail
from tests.council.build_minutes import rich_meeting
from tests.council.editing import board, send
from tests.handover import build_handover
from tests.ideas import build_ideas
from tests.market import build_cases
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.forms import submit_form
from tests.support.papers import PDF
from tests.support.private_numbers import MASKED, NOTE, PHONE, TEXT, has_number, numbers_allowed, read_stored
from tests.support.public_pages import open_public

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
FINAL_NOTE = "The final minutes will show “[…]”"
REOPEN = "To mask it, reopen them"
FILE_NOTE = "the public sees it as “[…].pdf”"


def test_adopting_a_decision(desk):
    with numbers_allowed():
        decision = build_money.open_decision(text=TEXT)
    assert NOTE in desk.get(board(decision.agenda_item.meeting)).text

    build_proposals.adopt(desk, decision)

    assert Decision.objects.get().state == "adopted"
    assert read_stored(decision, "text") == MASKED


def test_ordinary_meeting_has_no_note(desk):
    page = desk.get(board(build_money.open_decision().agenda_item.meeting)).text
    assert NOTE not in page
    assert FINAL_NOTE not in page


def test_adopting_a_plan(desk, facilitator):
    build_proposals.members()
    meeting = build_proposals.hold(build_proposals.meeting_in())
    with numbers_allowed():
        plan = build.plan(year=meeting.year, title=TEXT, objective=TEXT)
        build.activity(plan, title=TEXT, done_when=TEXT)
        decision = build.decision(build.agenda_item(meeting))
        services.propose_plans(decision=decision, plans=[plan], by=facilitator)
    assert NOTE in desk.get(board(meeting)).text

    build_proposals.adopt(desk, decision)

    assert read_stored(BaselineWords.objects.get(), "objective") == MASKED
    assert not has_number(read_stored(decision, "snapshot"))


def test_adopting_an_amendment(desk, facilitator, time_machine):
    time_machine.move_to(approved_plan.NOW)
    plan = approved_plan.running_plan(facilitator)
    meeting = build.meeting(held_on=approved_plan.MEETING_DAY, state=Meeting.State.DRAFT)
    desk.force_login(facilitator)
    with numbers_allowed():
        page = editing.edit(desk, plan, objective=TEXT)
        editing.confirm(desk, page, council_reason=TEXT)
    decision = approved_plan.hold(approved_plan.pending())
    assert has_number(read_stored(PlanProposal.objects.get(decision=decision), "payload"))
    assert NOTE in desk.get(board(meeting)).text

    build_proposals.adopt(desk, decision)

    assert read_stored(plan, "objective") == MASKED


def test_closing_a_ballot(desk, facilitator, time_machine):
    time_machine.move_to(voting_by_mail.NOON)
    voting_by_mail.members()
    desk.force_login(facilitator)
    with numbers_allowed():
        plan = build.plan(title=TEXT, objective=TEXT)
        build.activity(plan)
        decision = propose_by_mail(title="Plans", text=TEXT)
        services.propose_plans(decision=decision, plans=[plan], by=facilitator)
        voting_by_mail.send(desk, decision)
    BallotPaper.objects.update(choice="for", answered_at=voting_by_mail.NOON)
    assert NOTE in desk.get(voting_by_mail.page(decision)).text

    voting_by_mail.close(desk, decision)

    assert ActionPlan.objects.get().approved_by == decision
    assert read_stored(decision, "text") == MASKED


def test_finalising_minutes(desk):
    meeting = rich_meeting(Meeting.State.HELD)
    AgendaItem.objects.update(text=TEXT)
    Remark.objects.update(text=TEXT)
    assert FINAL_NOTE in desk.get(board(meeting)).text

    send(desk, meeting, "move-confirmed")

    assert Minutes.objects.get().document["agenda"][0]["text"] == MASKED
    assert not has_number(json.dumps(Minutes.objects.get().document))
    assert REOPEN not in desk.get(board(meeting)).text
    assert faults() == []


def test_final_minutes_keep_their_bytes(desk):
    with numbers_allowed():
        meeting = rich_meeting(Meeting.State.HELD)
        AgendaItem.objects.update(text=TEXT)
        send(desk, meeting, "move-confirmed")
    assert REOPEN in desk.get(board(meeting)).text

    send(desk, meeting, "move-published")

    assert Meeting.objects.get().state == "published"
    assert Minutes.objects.get().document["agenda"][0]["text"] == TEXT
    assert faults() == []


def test_moving_a_proposal(desk):
    with numbers_allowed():
        item = build.agenda_item(build_proposals.meeting_in(), title=TEXT, state="postponed")
        build.decision(item, text=TEXT, state="deferred")
    coming = build_proposals.coming()

    submit_form(desk, build_proposals.move_page(item), {"meeting": coming.pk}).accepted()

    assert read_stored(Decision.objects.get(agenda_item__meeting=coming), "text") == MASKED


def test_correcting_a_decision(staff_client):
    with numbers_allowed():
        decision = adopt_decision(decision=build_money.open_decision(text=TEXT), by=None)
    build_proposals.publish(decision.agenda_item.meeting)
    url = reverse("admin:filing_correct", args=["council.decision", decision.pk])

    submit_form(staff_client, url, {"text": "Ask Reza", "reason": "Private"}).accepted()

    page = open_public(reverse("council:decision_detail", args=[decision.slug]))
    assert read_stored(decision, "text") == "Ask Reza"
    assert MASKED in page.text
    assert not has_number(page.source)


@pytest.fixture
def comment():
    seat = build.seat(institution=build.institution())
    return Comment.objects.create(agenda_item=build.agenda_item(build.meeting()), seat=seat, text=TEXT, came_by="link")


def test_adding_a_comment_to_the_minutes(desk, comment):
    page = desk.get(board(comment.agenda_item.meeting)).text
    assert TEXT in page
    assert NOTE in page

    send(desk, comment.agenda_item.meeting, f"take-{comment.pk}")

    assert read_stored(Remark.objects.get(), "text") == MASKED


@pytest.mark.parametrize("added", [numbers_allowed, nullcontext], ids=["earlier", "now"])
def test_withdrawn_comment_leaves_the_minutes(desk, comment, added):
    with added():
        send(desk, comment.agenda_item.meeting, f"take-{comment.pk}")
    assert Remark.objects.exists()

    submit_form(desk, reverse("admin:council_comment_withdraw", args=[comment.pk]), button="_save")

    assert not Remark.objects.exists()


def test_verifying_a_report(supervisor):
    with numbers_allowed():
        entry = build.entry(build_money.approved_plan().activities.get(), 5, narrative=TEXT)
    url = build_desk.address(build_desk.VERIFY, "en")
    judge = Browser(supervisor, lambda: None)
    judge.sign_in()
    form = judge.open(url).form(f"e{entry.pk}-reason")
    review = form.submit({f"e{entry.pk}-decision": "v", "act": "review"})
    assert NOTE in review.text

    review.form(button=("act", "confirm")).submit({"act": "confirm"}).accepted()

    assert ProgressEntry.objects.get().verifications.get().verdict == "verified"


def test_copying_a_year(desk):
    with numbers_allowed():
        plan = build_money.approved_plan(objective=TEXT, contact=TEXT)
        Activity.objects.update(title=TEXT)
    build_plans.planning_year(1404)
    url = reverse("admin:actionplans_begin", args=[1404])
    assert NOTE in desk.get(url).text

    submit_form(desk, url, {"plan": plan.pk}).accepted()

    copy = ActionPlan.objects.get(copied_from=plan)
    assert read_stored(copy, "objective") == MASKED
    assert read_stored(copy.activities.get(), "title") == MASKED
    assert copy.contact == TEXT


def test_undoing_an_import_of_plans(desk, facilitator):
    with numbers_allowed():
        plan = build.plan(year=build_plans.planning_year(), objective=TEXT)
        changed = [(plan, snapshot(plan))]
    batch = record_import(UndoPlans("1403"), name="plans.xlsx", by=facilitator, created=[], changed=changed)
    ActionPlan.objects.update(objective="Imported")
    url = reverse("admin:actionplans_import", args=[1403])

    submit_form(desk, f"{url}?undo={batch.pk}", {"reason": "Wrong file"}).accepted()

    assert read_stored(plan, "objective") == MASKED


def test_editing_another_field_of_a_plan(desk):
    with numbers_allowed():
        plan = build.plan(year=build_plans.planning_year(), objective=TEXT)
    assert NOTE in desk.get(editing.url(plan, "edit")).text

    editing.edit(desk, plan, title="Market")

    assert ActionPlan.objects.get().title == "Market"
    assert read_stored(plan, "objective") == MASKED


def test_editing_another_field_of_a_record(staff_client):
    with numbers_allowed():
        sector = Section.objects.create(name="Food", text=TEXT, order=1)
    url = reverse("admin:council_section_change", args=[sector.pk])
    assert NOTE in staff_client.get(url).text

    submit_form(staff_client, url, {"name": "Dates"}).accepted()

    assert read_stored(sector, "text") == MASKED


def test_adopting_an_idea(desk):
    idea = build_ideas.idea("shortlisted", title=TEXT, problem=TEXT, solution=TEXT, expected_effect=TEXT)
    decision = build_ideas.proposal(idea, build_money.open_decision()).decision
    assert NOTE in desk.get(board(decision.agenda_item.meeting)).text

    build_proposals.adopt(desk, decision)

    decision.refresh_from_db()
    for url in ("/ideas/", f"/ideas/{idea.pk}/", reverse("council:decision_detail", args=[decision.slug])):
        source = open_public(url).source
        assert MASKED in source
        assert not has_number(source)
    assert Idea.objects.get().solution == TEXT


@pytest.mark.parametrize("act", ["plan", "activity"])
def test_converting_an_idea(desk, act):
    idea = build_ideas.idea("adopted", title=TEXT, solution=TEXT, expected_effect=TEXT)
    draft = build.plan()
    values = {"plan": draft.pk} if act == "activity" else {"year": draft.year_id}
    url = reverse("admin:ideas_idea_change", args=[idea.pk])
    assert NOTE in desk.get(url).text

    submit_form(desk, url, values, button="act").accepted()

    idea.refresh_from_db()
    assert read_stored(idea.activity or idea.plan, "title") == MASKED


def test_releasing_a_case(staff_client):
    case = build_cases.row(buyer=None, buyer_name=TEXT, decided_on=dt.date(2024, 6, 1))
    url = reverse("admin:market_procurementcase_change", args=[case.pk])
    assert NOTE in staff_client.get(url).text

    submit_form(staff_client, url, {"names_buyer": "on", "why": "Consent"}, button="act").accepted()

    assert MASKED in open_public(reverse("market:case_released")).text
    assert ProcurementCase.objects.get().buyer_name == TEXT


@pytest.fixture
def file(facilitator):
    return store_file(SimpleUploadedFile(f"{PHONE}.pdf", PDF), by=facilitator)


def download_name(client, file):
    response = client.get(reverse("filing:file", args=[file.pk]))
    response.getvalue()
    return response.filename


def test_making_evidence_public(desk, facilitator, file):
    entry = build.entry(build_money.approved_plan(number=1).activities.get())
    evidence = Evidence.objects.create(entry=entry, file=file, caption=file.name, added_by=facilitator)
    url = reverse("admin:actionplans_evidence_change", args=[evidence.pk])
    assert FILE_NOTE in desk.get(url).text
    assert download_name(desk, file) == f"{PHONE}.pdf"

    submit_form(desk, url, {"is_public": "on"}).accepted()

    source = open_public("/progress/1403/plans/1/history/").source
    assert "[…].pdf" in source
    assert not has_number(source)
    assert download_name(Client(), file) == "[…].pdf"


def test_making_evidence_with_an_older_caption_public(desk, facilitator, file):
    entry = build.entry(build_money.approved_plan().activities.get())
    evidence = Evidence.objects.create(entry=entry, file=file, caption=TEXT, added_by=facilitator)

    submit_form(desk, reverse("admin:actionplans_evidence_change", args=[evidence.pk]), {"is_public": "on"})

    assert Evidence.objects.get().public_caption == MASKED
    assert Evidence.objects.get().is_public


def test_releasing_an_assessments_file(staff_client, staff, file):
    criterion = build_handover.criterion(3)
    facts = {"file": file, "caption": file.name, "added_by": staff}
    evidence = AssessmentEvidence.objects.create(assessment=criterion.assessments.get(), **facts)
    url = reverse("admin:handover_assessmentevidence_change", args=[evidence.pk])
    assert FILE_NOTE in staff_client.get(url).text

    submit_form(staff_client, url, {"is_public": "on"}).accepted()

    source = open_public(reverse("handover:scorecard")).source
    assert "[…].pdf" in source
    assert not has_number(source)


def test_meetings_paper(desk, facilitator):
    meeting = rich_meeting(Meeting.State.HELD)
    url = reverse("admin:council_meeting_files", args=[meeting.pk])
    page = submit_form(desk, url, {"upload": SimpleUploadedFile(f"{PHONE}.pdf", PDF)})
    assert FILE_NOTE in page.text

    build_proposals.publish(meeting)

    source = open_public(reverse("council:meeting_detail", args=[meeting.key])).source
    assert "[…].pdf" in source
    assert not has_number(source)
