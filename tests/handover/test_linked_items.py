"""The end of the handover on a proposal: described, moved, locked, and dated by its decision."""

import datetime as dt
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse
from django.utils import translation

from council.models import Decision, Meeting
from council.registries import subjects
from council.services import adopt_decision, revoke_decision
from filing.corrections import correct, write
from handover import services
from handover.models import Criterion, HandoverClosing
from tests.actionplans.build_ballots import by_mail, send
from tests.council.build_council import ready
from tests.handover import build_handover
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
JUNE = dt.date(2024, 6, 1)


def test_it_is_described_with_its_criteria_and_moves_with_its_proposal(staff):
    criterion, old, new = build_handover.criterion(), build.decision(), build.decision()
    services.propose_closing(decision=old, exception="یک وظیفه مانده است", by=staff)
    shown = subjects.snapshot(old)

    subjects.move(old, new, staff)

    [item] = subjects.display(shown)
    assert ([fact.value for fact in item.facts], item.parts[0].title) == (["یک وظیفه مانده است"], criterion.text)
    assert (subjects.snapshot(old), subjects.snapshot(new)) == ([], shown)


def test_a_rejected_proposal_does_not_take_it_from_a_newer_one(staff):
    rejected, newer, again = build.decision(), build.decision(), build.decision()
    services.propose_closing(decision=rejected, by=staff)
    Decision.objects.filter(pk=rejected.pk).update(state="rejected")
    services.propose_closing(decision=newer, by=staff)

    subjects.move(Decision.objects.get(pk=rejected.pk), again, staff)

    assert [len(subjects.snapshot(one)) for one in (newer, again)] == [1, 0]


def test_it_can_leave_a_cancelled_meeting(staff):
    old, new = build.decision(), build.decision()
    services.propose_closing(decision=old, by=staff)
    Meeting.objects.filter(pk=old.agenda_item.meeting_id).update(state=Meeting.State.CANCELLED)

    services.propose_closing(decision=new, by=staff)

    assert HandoverClosing.objects.get().decision == new


def test_default_criteria_wait_for_the_ballot(client, staff):
    decision = by_mail()
    services.propose_closing(decision=decision, by=staff)
    send(decision, staff)
    client.force_login(staff)
    defaults = reverse("admin:handover_defaults")

    assert defaults not in client.get(reverse("admin:handover_overview")).text
    assert client.post(defaults).status_code == 422
    assert not Criterion.objects.exists()


def test_readers_are_not_sent_to_the_ballot(client, staff, supervisor):
    decision = by_mail()
    services.propose_closing(decision=decision, by=staff)

    for user, page in ((staff, "ballot"), (supervisor, "change")):
        client.force_login(user)
        shown = client.get(reverse("admin:handover_overview")).text
        assert reverse(f"admin:council_decision_{page}", args=[decision.pk]) in shown


def test_criteria_are_locked_during_the_ballot(client, staff):
    criterion, decision = build_handover.criterion(), by_mail()
    services.propose_closing(decision=decision, by=staff)
    send(decision, staff)
    client.force_login(staff)
    with translation.override("en"):
        change, delete = (
            reverse(f"admin:handover_criterion_{act}", args=[criterion.pk]) for act in ("change", "delete")
        )

    refused = client.post(change, form_with(client.get(f"{change}?edit"), "threshold") | {"threshold": "1"})
    client.post(delete, {"post": "yes"})

    assert "The council is voting on this by correspondence" in refused.text
    assert Criterion.objects.get().threshold == 3


@pytest.mark.engines
def test_its_day_follows_the_date_of_its_meeting(staff):
    meeting = build.meeting(state=Meeting.State.PUBLISHED)
    decision = build.adopted_decision(build.agenda_item(meeting))
    build_handover.closing(decision, state="closed", closed_on=decision.adopted_on)

    correct(row=meeting, values={"held_on": JUNE}, reason="تاریخ نادرست", by=staff)

    assert HandoverClosing.objects.get().closed_on == JUNE


@pytest.mark.engines
def test_revoking_its_decision_opens_the_handover_again(staff):
    decision = ready()
    services.propose_closing(decision=decision, exception="هنوز معیاری نیست", by=staff)
    decision = adopt_decision(decision=decision, by=staff)

    revoke_decision(decision=decision, by=staff, why="اشتباه ثبت شد")

    assert not HandoverClosing.objects.exists()
    assert services.propose_closing(decision=build.decision(), by=staff).state == "proposed"


@pytest.mark.engines
def test_the_migration_moves_a_day_that_stayed_behind(staff):
    decision = build.adopted_decision()
    build_handover.closing(decision, state="closed", closed_on=decision.adopted_on)
    write(decision, "adopted_on", JUNE, "تاریخ نادرست", staff)
    Decision.objects.update(adopted_on=JUNE)

    import_module("handover.migrations.0006_closing_follows_its_decision").follow_decision(apps, None)

    assert HandoverClosing.objects.get().closed_on == JUNE


def test_a_reason_for_a_duty_that_has_moved_on_is_shown_back(client):
    duty = build_handover.duty("shadowing")
    client.force_login(build_handover.officer(duty.receiver).user)

    page = client.post(reverse("handover:give_back", args=[duty.number]), {"why": "دلیل بلند من"})

    assert (page.status_code, "دلیل بلند من" in page.text) == (409, True)


def test_no_page_offers_to_link_more_during_the_ballot(client, staff):
    decision = by_mail()
    client.force_login(staff)

    def offered():
        names = ("handover_closing", "editions_propose", "ideas_propose")
        *pages, ideas = (client.get(reverse(f"admin:{name}", args=[decision.pk])) for name in names)
        closed = translation.gettext(
            "This decision has already been made. Ideas can only be linked to proposed decisions."
        )
        return [*(page.context["is_proposed"] for page in pages), closed not in ideas.text]

    assert offered() == [True] * 3
    send(decision, staff)
    assert offered() == [False] * 3
