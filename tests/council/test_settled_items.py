"""An agenda item whose proposals are all settled counts as dealt with."""

import pytest
from django.urls import reverse

from council.models import Meeting
from council.services import revoke_decision
from tests.council.editing import board, decide, post, shown, table_meeting
from tests.support import build
from tests.support.screens import filled_buttons

pytestmark = pytest.mark.django_db


@pytest.fixture
def meeting(client, facilitator):
    client.force_login(facilitator)
    build.rule()
    meeting = table_meeting()
    post(client, meeting, "rest")
    return meeting


@pytest.fixture
def proposal(meeting):
    return build.decision(meeting.agenda.get(), by_consensus=True)


def page_of(client, meeting, query=""):
    return client.get(f"/en{board(meeting).removeprefix('/en')}{query}")


@pytest.mark.parametrize(("verb", "done"), [("adopt", 1), ("reject", 1), ("withdraw", 1), ("defer", 0)])
def test_outcomes(client, meeting, proposal, verb, done):
    decide(client, proposal, verb)

    page = page_of(client, meeting)
    assert f"{done} of 1 done" in page.text
    assert ("Finish this item" in page.text) == (not done)


def test_second_proposal_keeps_it_open(client, meeting, proposal):
    build.decision(proposal.agenda_item)

    decide(client, proposal)

    assert "0 of 1 done" in page_of(client, meeting).text


def test_revoking_reopens_it(client, meeting, proposal, facilitator):
    decide(client, proposal)

    revoke_decision(decision=proposal, by=facilitator, why="Mistake")

    assert "0 of 1 done" in page_of(client, meeting).text


def test_nothing_is_done_before_the_meeting(client, meeting, proposal):
    Meeting.objects.update(state="draft")

    decide(client, proposal, "withdraw")

    assert "Dealt with" not in page_of(client, meeting).text


def test_next_item_follows(client, meeting, proposal):
    following = build.agenda_item(meeting)

    decide(client, proposal)

    settled = page_of(client, meeting, f"?item={proposal.agenda_item_id}")
    assert "Finish and go to the next item" in settled.text
    assert "Finalise the minutes" not in filled_buttons(settled)
    assert [line.item for line in page_of(client, meeting).context["board"].items if line.is_current] == [following]


@pytest.mark.parametrize(("line", "order"), [("بند: دوم", 2), ("یادداشت: پیگیری شود", 1)])
def test_quick_entry_moves_to_a_new_item(client, meeting, proposal, facilitator, line, order):
    decide(client, proposal)
    typed = {"c-text": line, "c-item": proposal.agenda_item_id, "who": facilitator.pk, "sent": "a1"}

    url = reverse("admin:council_meeting_line", args=[meeting.pk])
    answer = client.post(url, typed | {"base": shown(client, meeting)[1]})

    assert answer.json()["current"] == meeting.agenda.get(order=order).pk
