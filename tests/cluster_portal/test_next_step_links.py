"""An adopted decision links to its plans, and an undelivered message to what it was about."""

import pytest
from django.apps import apps
from django.contrib.auth.models import AnonymousUser
from django.urls import reverse

from actionplans.models import ActionPlan
from actionplans.services import propose_funding
from cluster_portal.message_links import TARGETS
from council import services
from council.models import BallotPaper, Decision, ProgramYear
from council.registries.panels import decision_links
from members.models import Firm
from persian.jalali import today
from post.models import Message
from post.related import links_of
from tests.council import build_proposals, voting_by_mail
from tests.council.editing import board
from tests.support import build
from tests.support.world import make_world

pytestmark = pytest.mark.django_db


def plan_link(plan):
    return f'href="{reverse("admin:actionplans_actionplan_change", args=[plan.pk])}"'


def message(row, state="failed", **fields):
    about, key = f"{row._meta.label_lower}/{row.pk}", f"test/{Message.objects.count()}"
    return Message.objects.create(
        channel="mail", to="a@example.org", body="x", key=key, about=about, state=state, **fields
    )


def test_adopted_decision_links_to_plans(client, facilitator):
    build_proposals.members()
    meeting = build_proposals.hold(build_proposals.meeting_in())
    decision = build_proposals.proposal_at(meeting, facilitator)
    assert decision_links.of([decision], facilitator) == {}
    client.force_login(facilitator)
    build_proposals.adopt(client, decision)
    for url in (board(meeting), reverse("admin:council_decision_change", args=[decision.pk])):
        page = client.get(url, follow=True).text
        assert [page.count(plan_link(plan)) for plan in ActionPlan.objects.all()] == [1, 1]
    assert decision_links.of(Decision.objects.all(), AnonymousUser()) == {}
    services.revoke_decision(decision=Decision.objects.get(), by=facilitator, why="Mistake")
    assert decision_links.of(Decision.objects.all(), facilitator) == {}


def test_ballot_links_to_funded_plan(client, facilitator):
    voting_by_mail.members()
    ProgramYear.objects.update(end=today() + 2 * build_proposals.WEEK)
    plan = build.plan()
    build.approve(plan)
    decision = services.propose_by_mail(title="Budget", text="Approved.")
    propose_funding(funding=build.funding(plan), decision=decision, by=facilitator)
    services.send_ballot(decision=decision, last_day=today() + build_proposals.WEEK, by=None)
    for paper in BallotPaper.objects.all():
        services.answer_ballot(paper=paper, choice="for")
    client.force_login(facilitator)
    assert plan_link(plan) in voting_by_mail.close(client, decision).text


def test_outbox_links_to_meeting(client, facilitator):
    meeting = build.meeting()
    row, url = message(meeting, subject="For Zhaleh"), reverse("admin:council_meeting_papers", args=[meeting.pk])
    client.force_login(facilitator)
    assert url in client.get("/admin/post/message/?waits=not-arrived").text
    assert "Zhaleh" not in client.get("/admin/post/message/").text
    assert url in client.get(f"/admin/post/message/{row.pk}/change/").text
    assert links_of([row], AnonymousUser()) == {}
    assert links_of([message(meeting, "waiting")], facilitator) == {}
    assert links_of([message(meeting, "waiting", attempts=1)], facilitator)
    meeting.delete()
    assert links_of([row], facilitator) == {}


def test_links_open_and_name_nobody(client, cast):
    make_world(cast)
    client.force_login(staff := cast["staff"])
    rows = {}
    for label, target in TARGETS.items():
        rows[label] = apps.get_model(label).objects.exclude(**{target.column: None}).latest("pk")
        [(url, _title)] = links_of([message(rows[label], kind_name="market.announcement")], staff).values()
        assert client.get(url, follow=True).status_code == 200, label
    assert links_of([message(Firm.objects.first())], staff) == {}
    assert links_of([message(rows["market.need"], kind_name="market.partner_request")], staff) == {}
