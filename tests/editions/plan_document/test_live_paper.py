"""A generated paper follows its open proposal, and is stored as it stood when that closes or moves."""

import datetime as dt
import hashlib
import re
from pathlib import Path

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from lxml import html

from actionplans import services as plan_services
from actionplans.models import ActionPlan, Funding
from council import services
from council.domain.calling.guests import Guest
from council.domain.calling.links import answer_token
from council.models import AgendaItem, Decision, Invitation, MeetingFile, Minutes, Seat
from council.services.generated_papers import attach_generated, store_pending
from council.services.moving import move_left_behind
from council.services.tabling import withdraw_unedited
from editions.documents.plans import files as writers
from editions.hooks import plan_document
from filing.models import StateChange, StoredFile, Withholding
from post.models import SetAside
from tests.actionplans import build_plans
from tests.council.build_proposals import adopt, coming, hold, meeting_in, members, proposal_at, publish
from tests.council.editing import board
from tests.council.pdf_text import text_of
from tests.support import build

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
CONSENSUS = dict.fromkeys(services.VOTES) | {"by_consensus": True}
AGAINST = {"votes_for": 0, "votes_against": 4, "votes_abstain": 0, "by_consensus": False}


@pytest.fixture
def committing(django_capture_on_commit_callbacks):
    return lambda: django_capture_on_commit_callbacks(execute=True)


@pytest.fixture
def meeting():
    members()
    return hold(meeting_in())


@pytest.fixture
def proposal(meeting, staff):
    return with_paper(meeting, staff)


@pytest.fixture
def printer(monkeypatch):
    """Counts the PDFs that are made, and fails while ``is_broken``."""

    class Printer:
        runs = 0
        is_broken = False

        def __call__(self, *args, **kwargs):
            self.runs += 1
            if self.is_broken:
                raise RuntimeError("no PDF")
            return set_pdf(*args, **kwargs)

    set_pdf = writers.set_pdf
    monkeypatch.setattr(writers, "set_pdf", printer := Printer())
    return printer


def with_paper(meeting, by):
    """The paper is attached while the budget line is “Stands”, which then becomes “Lowered”."""
    proposal = proposal_at(meeting, by)
    edit("Stands")
    attach(proposal, by)
    edit("Lowered")
    return proposal


def attach(proposal, by):
    return attach_generated(item=proposal.agenda_item, source=plan_document.PROPOSED_PLANS, by=by)


def edit(subject):
    Funding.objects.update(subject=subject)


def content(client, url):
    return b"".join(client.get(url).streaming_content)


def read(client, paper=None):
    paper = MeetingFile.objects.get(pk=paper.pk) if paper else MeetingFile.objects.get()
    return text_of(content(client, reverse("filing:file", args=[paper.file_id])))


def linked(client, page):
    (url,) = html.fromstring(client.get(page).text).xpath("//main//a[contains(., 'پیشنهادی')]/@href")
    return content(client, url)


def invitation_page(meeting):
    seat = Seat.objects.first()
    Invitation.objects.create(meeting=meeting, seat=seat, person=seat.person)
    return reverse("council:answer", args=[answer_token(meeting, Guest((seat,)))])


def stored_names(media):
    return {path.name for path in Path(media).rglob("*") if path.is_file()}


@pytest.mark.parametrize("way", ["invitation", "dashboard", "files", "draft minutes"])
def test_every_link_gives_the_current_version(staff, staff_client, council_member, way):
    members()
    build.seat(user=council_member)
    meeting = coming(state="called")
    with_paper(meeting, staff)
    member = Client()
    member.force_login(council_member)
    client, page = {
        "invitation": (Client(), invitation_page(meeting)),
        "dashboard": (member, reverse("council:desk")),
        "files": (staff_client, reverse("admin:council_meeting_files", args=[meeting.pk])),
        "draft minutes": (staff_client, reverse("council:meeting_detail", args=[meeting.key])),
    }[way]
    if way == "draft minutes":
        hold(meeting)

    assert "Lowered" in text_of(linked(client, page))


def test_the_public_gets_no_live_paper(client, proposal):
    assert client.get(reverse("filing:file", args=[MeetingFile.objects.get().file_id])).status_code == 404


def test_cached_until_the_data_changes(staff_client, proposal, printer, settings):
    settings.CACHE_PAGES = True
    read(staff_client)

    assert "Lowered" in read(staff_client)
    assert printer.runs == 1

    edit("Raised")

    assert "Raised" in read(staff_client)


def test_minutes_publish_what_was_voted_on(client, staff_client, meeting, proposal, committing):
    with committing():
        adopt(staff_client, proposal)
    edit("Later")
    publish(meeting)

    pdf = linked(client, reverse("council:meeting_detail", args=[meeting.key]))

    assert "Lowered" in text_of(pdf)
    assert Minutes.objects.get().document["agenda"][0]["files"][0]["sha256"] == hashlib.sha256(pdf).hexdigest()
    assert hashlib.sha256(pdf).hexdigest() in StateChange.objects.get(new="file stored").why


def test_adopting_ten_days_later(staff, client, meeting, proposal, committing):
    name = MeetingFile.objects.get().file.name
    with time_machine.travel(timezone.now() + dt.timedelta(days=10)), committing():
        assert not attach(proposal, staff)
        services.adopt_decision(decision=proposal, by=staff, votes=CONSENSUS)
    publish(meeting)

    assert "Lowered" in read(client)
    assert MeetingFile.objects.get().file.name != name


@pytest.mark.parametrize("state", ["rejected", "deferred", "withdrawn"])
def test_stored_until_proposed_again(staff, staff_client, proposal, committing, state):
    with committing():
        services.settle_decision(decision=proposal, state=state, by=staff, why="Cost", votes=AGAINST)
    edit("Later")

    assert not MeetingFile.objects.pending()
    assert "Lowered" in read(staff_client)

    services.settle_decision(decision=proposal, state="proposed", by=staff, why="Mistake")

    assert "Later" in read(staff_client)


def test_withdrawing_keeps_the_deferred_version(staff, staff_client, proposal):
    services.settle_decision(decision=proposal, state="deferred", by=staff)
    edit("Later")
    services.settle_decision(decision=proposal, state="withdrawn", by=staff)

    assert "Lowered" in read(staff_client)


def test_revocation_keeps_the_voted_version(staff, staff_client, proposal):
    services.adopt_decision(decision=proposal, by=staff, votes=CONSENSUS)
    services.revoke_decision(decision=proposal, by=staff, why="Mistake")
    edit("Later")

    assert "Lowered" in read(staff_client)


def test_stored_while_the_meeting_is_cancelled(staff, staff_client, committing):
    meeting = coming()
    with_paper(meeting, staff)
    with committing():
        services.move_meeting(meeting=meeting, state="cancelled", by=staff, why="Snow")
    edit("Later")

    assert "Lowered" in read(staff_client)

    services.take_back_step(meeting=meeting, by=staff, why="Mistake")

    assert "Later" in read(staff_client)


def move(proposal, by):
    return services.move_to_meeting(item=proposal.agenda_item, meeting=meeting_in(2, "draft"), by=by).meeting


def move_deferred(proposal, by):
    services.settle_decision(decision=proposal, state="deferred", by=by)
    return move(proposal, by)


def call_again(proposal, by):
    first = hold(proposal.agenda_item.meeting, present=1)
    return services.call_second_time(meeting=first, held_on=first.held_on + dt.timedelta(days=7), by=by)


def repair_old_move(proposal, by):
    second = meeting_in(2, "draft")
    build.decision(build.agenda_item(second, carried_from=proposal.agenda_item), text="Another wording")
    move_left_behind(item=proposal.agenda_item, meeting=second, by=by)
    return second


@pytest.mark.parametrize("way", [move, move_deferred, call_again, repair_old_move])
def test_only_the_new_meeting_stays_live(staff, staff_client, meeting, proposal, committing, way):
    with committing():
        second = way(proposal, staff)
    edit("Later")

    assert "Lowered" in read(staff_client, meeting.files.get())
    assert "Later" in read(staff_client, second.files.get())
    assert list(MeetingFile.objects.live()) == [second.files.get()]


def test_deferred_version_has_its_own_address(staff, staff_client, meeting, proposal, committing):
    with committing():
        services.settle_decision(decision=proposal, state="deferred", by=staff)
    second = move(proposal, staff)
    edit("Later")

    assert "Lowered" in read(staff_client, meeting.files.get())
    assert "Later" in read(staff_client, second.files.get())


def test_unsharing_covers_the_moved_paper(staff, proposal):
    second = move(proposal, staff)
    services.share_file(row=second.files.get(), is_shared=False, by=staff)

    assert list(MeetingFile.objects.values_list("is_shared", flat=True)) == [False, False]


def test_every_version_stays_withheld(staff, proposal, committing):
    Withholding.objects.create(file=MeetingFile.objects.get().file, role="staff", reason="Prices")
    with committing():
        move(proposal, staff)

    assert list(MeetingFile.objects.values_list("file__withholding__reason", flat=True)) == ["Prices", "Prices"]


def test_dry_run_leaves_no_file(staff_client, meeting, proposal, committing, media):
    before = stored_names(media)
    with committing():
        page = staff_client.get(board(meeting), {"adopting": proposal.pk})

    assert page.context["found"].changes
    assert stored_names(media) == before
    assert StoredFile.objects.count() == 1
    assert not MeetingFile.objects.pending()


def test_failed_pdf_is_made_from_the_snapshot(staff, staff_client, proposal, committing, printer):
    ActionPlan.objects.update(lead=build.institution("guild", "Guild"))
    printer.is_broken = True
    with committing():
        adopt(staff_client, proposal)
    store_pending()

    assert Decision.objects.get().state == "adopted"
    assert SetAside.objects.get().job == "store generated papers"

    edit("Later")
    ActionPlan.objects.update(lead=build.institution("union", "Union"))
    printer.is_broken = False
    SetAside.objects.update(next_try_at=timezone.now())
    store_pending()
    text = read(staff_client)

    assert not MeetingFile.objects.pending()
    assert set(re.findall("Lowered|Later|Guild|Union", text)) == {"Lowered", "Guild"}


def test_minutes_wait_for_the_pdf(staff, client, meeting, proposal, printer):
    services.adopt_decision(decision=proposal, by=staff, votes=CONSENSUS)
    printer.is_broken = True
    with pytest.raises(ValidationError, match="could not be made"):
        publish(meeting)

    printer.is_broken = False
    publish(meeting)

    assert "Lowered" in read(client)


def test_unreadable_paper_refuses_no_vote(staff, proposal, monkeypatch):
    monkeypatch.setattr(plan_document, "read_proposals", lambda proposal: 1 / 0)

    assert services.adopt_decision(decision=proposal, by=staff, votes=CONSENSUS).state == "adopted"
    assert not MeetingFile.objects.exists()


def test_late_retry_keeps_a_newer_snapshot(staff, staff_client, proposal, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks() as late:
        services.settle_decision(decision=proposal, state="deferred", by=staff)
    services.settle_decision(decision=proposal, state="proposed", by=staff)
    edit("Later")
    services.settle_decision(decision=proposal, state="deferred", by=staff)
    for callback in late:
        callback()

    assert "Later" in read(staff_client)


@pytest.fixture
def second_proposal(proposal, staff):
    other = build.decision(proposal.agenda_item)
    plan = build_plans.draft(proposal.agenda_item.meeting.year, "10.00")
    plan_services.propose_plans(decision=other, plans=[plan], by=staff)
    plan_services.propose_funding(funding=build.funding(plan, subject="Extra"), decision=other, by=staff)
    attach(other, staff)
    return other


def test_two_proposals_close_apart(staff, staff_client, proposal, second_proposal):
    first, second = MeetingFile.objects.all()

    assert second.caption == f"{first.caption} (۲)"
    assert "Extra" not in read(staff_client, first)

    services.settle_decision(decision=proposal, state="withdrawn", by=staff)
    edit("Later")

    assert "Lowered" in read(staff_client, first)
    assert "Later" in read(staff_client, second)


def test_closed_proposal_keeps_its_paper_behind(staff, proposal, second_proposal):
    services.settle_decision(decision=proposal, state="withdrawn", by=staff)

    assert move(second_proposal, staff).files.get().made_for == second_proposal


def take_plans_off(proposal, by):
    Funding.objects.update(decision=None)
    for link in proposal.plan_proposals.all():
        plan_services.withdraw_proposal(proposal=link, by=by)


def test_emptied_paper_says_so(staff, staff_client, proposal):
    take_plans_off(proposal, staff)
    response = staff_client.get(reverse("filing:file", args=[MeetingFile.objects.get().file_id]))

    assert response.status_code == 404
    assert "taken off the proposal" in response.text


def test_deleted_proposal_takes_its_paper(staff):
    proposal = with_paper(coming(), staff)
    take_plans_off(proposal, staff)
    proposal.refresh_from_db()
    withdraw_unedited(decision=proposal, drafted_texts=[proposal.text], by=staff)

    assert not MeetingFile.objects.exists()
    assert not AgendaItem.objects.exists()


def test_deletion_spares_the_earlier_meeting(staff, meeting, proposal):
    move(proposal, staff)
    take_plans_off(proposal, staff)
    proposal.delete()

    assert MeetingFile.objects.get().meeting == meeting
