"""A meeting's page leads to what it needs first and to what follows its decisions, and its forms return to it."""

import pytest

from core.admin.records import return_url
from council.models import Meeting, ProgramYear
from persian.jalali import today
from tests.support import build
from tests.support.ending import approve_plan, morning, proposal_today, propose_plan
from tests.support.journeys import Clerk

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
STEP = "Approve the year 1403"


@pytest.fixture(autouse=True)
def planned_year(db, time_machine):
    time_machine.move_to(morning(1403, 2, 26))
    return build.year(state=ProgramYear.State.PLANNING)


def at_meeting(user, meeting):
    clerk = Clerk(user)
    clerk.page = clerk.page.browser.admin("council_meeting_board", meeting.pk)
    return clerk


@pytest.fixture
def clerk(staff):
    return at_meeting(staff, build.meeting(held_on=today()))


def test_quorum_form_returns(clerk):
    board = clerk.page.url

    clerk.follow("Set the quorum")
    clerk.press("Save")

    assert clerk.page.url == board
    assert "No voting rule" not in clerk.text


def test_seat_form_returns_after_several(clerk):
    board = clerk.page.url

    clerk.follow("Add seats")
    clerk.press("Save and add another", {"person": "Chair", "role": "chair"})
    clerk.press("Save", {"person": "Secretary", "role": "secretary"})

    assert clerk.page.url == board


def test_cancelling_returns(clerk):
    board = clerk.page.url

    clerk.follow("Set the quorum", "Cancel")

    assert clerk.page.url == board


def test_ended_seat_form_returns(staff):
    build.seat("Former", valid_to=morning(1403, 2, 1).date())
    clerk = at_meeting(staff, build.meeting(held_on=today()))
    board = clerk.page.url

    clerk.follow("Former")
    clerk.press("Save", {"is_abolished": "on"})

    assert clerk.page.url == board


@pytest.mark.parametrize("target", ["//other.example/", "https://other.example/", "/\\other.example"])
def test_form_returns_to_no_other_site(rf, target):
    assert return_url(rf.get("/", {"next": target})) == ""


def test_vote_on_plans_offers_approving_the_year(staff):
    clerk = at_meeting(staff, approve_plan(staff).agenda_item.meeting)

    clerk.follow(STEP)

    assert "Approve the year" in clerk.page.tree.xpath("normalize-space(//form[contains(@action, 'approve')])")


def test_step_waits_for_the_vote(staff):
    assert STEP not in at_meeting(staff, propose_plan(staff).agenda_item.meeting).text


def test_other_meeting_offers_no_step(staff):
    approve_plan(staff)
    other = build.adopted_decision(proposal_today().agenda_item)

    assert STEP not in at_meeting(staff, other.agenda_item.meeting).text


def test_step_needs_the_permission(staff, supervisor):
    approve_plan(staff)

    assert STEP not in at_meeting(supervisor, Meeting.objects.get()).text
