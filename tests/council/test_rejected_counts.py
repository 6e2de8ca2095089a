"""A proposal that was not adopted has a possible count, and an irregular rejection has its reason."""

import datetime as dt

import pytest

from council import services
from council.models import Attendance, Decision, Vote
from tests.council.build_council import ready
from tests.council.editing import board
from tests.support.forms import submit_form
from tests.support.released_files import word_text

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
MINUTES = "/council/meetings/1403-01/minutes.docx"


def proposed(present=5, **votes):
    """Five of the seven members make the quorum."""
    decision = ready(7, present, by_consensus=False, **votes)
    services.prefill_attendance(meeting=decision.agenda_item.meeting)
    Attendance.objects.filter(status="unknown").update(status="absent")
    return decision


def settle(client, decision, button="Rejected", why=""):
    return submit_form(client, board(decision.agenda_item.meeting), {f"dec-{decision.pk}-why": why}, button=button)


def finalise(client, decision):
    return submit_form(client, board(decision.agenda_item.meeting), button="Finalise the minutes")


def state():
    return Decision.objects.earliest("pk").state


def mark_one_absent():
    Attendance.objects.filter(pk=Attendance.objects.earliest("pk").pk).update(status="absent")


@pytest.mark.parametrize("button", ["Rejected", "Deferred", "Withdrawn"])
def test_more_votes_than_voters(desk, button):
    page = settle(desk, proposed(votes_for=14, votes_against=1), button, why="A reason")

    assert "15 votes were counted, but only 5 voting members are present." in page.text
    assert state() == "proposed"


@pytest.mark.parametrize(
    ("facts", "refusal"),
    [({"present": 2}, "There is no quorum. Check"), ({"votes_for": 4, "votes_against": 1}, "is a majority for")],
)
def test_irregular_rejection_needs_a_reason(desk, facts, refusal):
    decision = proposed(**facts)
    assert refusal in settle(desk, decision).text
    assert state() == "proposed"

    settle(desk, decision, why="Vetoed")
    finalise(desk, decision).accepted()

    assert "Vetoed" in " ".join(word_text(desk.get(f"/en{MINUTES}").content))


@pytest.mark.parametrize("votes", [{}, {"votes_for": 1, "votes_against": 4}])
def test_regular_rejection_needs_none(desk, votes):
    settle(desk, proposed(**votes))

    assert state() == "rejected"


@pytest.mark.parametrize("button", ["Rejected", "Deferred", "Withdrawn"])
def test_finalising_counts_again(desk, button):
    decision = proposed(6, votes_for=2, votes_against=4)
    settle(desk, decision, button)
    mark_one_absent()

    assert "6 votes were counted, but only 5" in finalise(desk, decision).text


def test_finalising_checks_the_quorum_again(desk):
    decision = proposed()
    settle(desk, decision)
    mark_one_absent()

    assert "give a reason for the minutes" in finalise(desk, decision).text


def test_finalising_checks_a_roll_call(desk):
    decision = proposed()
    Vote.objects.create(decision=decision, seat=Attendance.objects.earliest("pk").seat, choice="against")
    services.settle_decision(decision=decision, state="deferred", by=None)
    mark_one_absent()

    assert "is not present and cannot vote" in finalise(desk, decision).text


def test_moved_item_does_not_block(desk, facilitator):
    decision = proposed(votes_for=2, votes_against=3)
    settle(desk, decision, "Deferred")
    later = services.add_meeting(held_on=decision.agenda_item.meeting.held_on + dt.timedelta(days=7))
    services.move_to_meeting(item=decision.agenda_item, meeting=later, by=facilitator)
    mark_one_absent()

    assert Decision.objects.get(pk=decision.pk).votes_against == 3
    finalise(desk, decision).accepted()


def test_rejected_item_is_a_proposal_in_persian(desk):
    settle(desk, proposed())

    words = word_text(desk.get(MINUTES).content)

    assert "پیشنهاد" in words
    assert "مصوبه" not in words
