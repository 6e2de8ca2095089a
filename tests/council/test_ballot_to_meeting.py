"""A proposal by mail that is unsent, withdrawn or has failed goes to a meeting with its linked items."""

import pytest
import time_machine

from actionplans import services as plan_services
from actionplans.models import ActionPlan, PlanProposal
from council import services
from council.domain.proposal_links import proposal_url
from council.models import AgendaItem, BallotPaper, Decision, Vote
from tests.council.build_minutes import FAR
from tests.council.build_proposals import (
    PLEDGE_FA,
    adopt,
    approvals,
    approved_by,
    hold,
    meeting_in,
    members,
    move_page,
    proposal_at,
)
from tests.council.voting_by_mail import NOON, close, page, send
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def _noon():
    with time_machine.travel(NOON, tick=False):
        yield


@pytest.fixture
def meeting():
    members()
    build.mail_rule()
    return hold(meeting_in(1))


@pytest.fixture
def decision(meeting, facilitator):
    return proposal_at(services.ballots.row_between(NOON.date()), facilitator, confidential_until=FAR)


def withdraw(desk, decision):
    desk.post(page(send(desk, decision)), {"step": "withdraw", "why": "نیاز به بحث دارد"})


def fail(desk, decision):
    send(desk, decision)
    for paper in BallotPaper.objects.all():
        services.answer_ballot(paper=paper, choice="abstain")
    close(desk, decision)


def move(desk, decision, meeting):
    return desk.post(move_page(decision.agenda_item), {"meeting": meeting.pk})


@pytest.mark.parametrize(("end", "states"), [(None, []), (withdraw, ["withdrawn"]), (fail, ["rejected"])])
def test_the_meeting_approves_what_the_ballot_did_not(desk, decision, meeting, end, states):
    if end:
        end(desk, decision)
    votes = Vote.objects.count()
    assert move_page(decision.agenda_item) in desk.get(page(decision)).text
    assert PLEDGE_FA in desk.get(move_page(decision.agenda_item)).text

    assert [move(desk, decision, meeting).status_code for _twice in range(2)] == [302, 422]

    new = Decision.objects.get(agenda_item__meeting=meeting)
    adopt(desk, new)
    assert (approvals(), new.confidential_until, Vote.objects.count()) == (approved_by(new), FAR, votes)
    assert list(Decision.objects.order_by("pk").values_list("state", flat=True)) == [*states, "adopted"]
    if end:
        assert proposal_url(new) in desk.get(page(decision)).text
        assert desk.post(page(decision), {"step": "again"}).status_code == 422


def test_an_open_ballot_stays_where_it_is(desk, decision, meeting):
    send(desk, decision)

    move(desk, decision, meeting)

    assert (move_page(decision.agenda_item) in desk.get(page(decision)).text, meeting.agenda.count()) == (False, 0)


def test_a_failed_ballot_is_prepared_again_in_the_same_thread(desk, decision):
    fail(desk, decision)

    desk.post(page(decision), {"step": "again"})

    new = Decision.objects.get(state="proposed")
    assert (new.plan_proposals.count(), new.fundings.count(), AgendaItem.objects.confidential().count()) == (2, 1, 2)


def test_what_was_proposed_elsewhere_or_taken_off_since_does_not_come_along(desk, decision, meeting, facilitator):
    fail(desk, decision)
    other = build.decision(build.agenda_item(meeting))
    kept, dropped = plan_services.propose_plans(decision=other, plans=ActionPlan.objects.all(), by=facilitator)
    plan_services.withdraw_proposal(proposal=dropped, by=facilitator)

    move(desk, decision, meeting)

    assert list(PlanProposal.objects.exclude(decision=decision)) == [kept]
