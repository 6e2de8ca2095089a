"""Proposing the sign-off in one form."""

import datetime as dt

import pytest

from council import services
from council.models import Meeting, ProgramYear
from handover.models import HandoverClosing
from persian.jalali import to_gregorian, today
from tests.support import build
from tests.support.ending import morning, sign_off
from tests.support.forms import submit_form
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
URL = "/en/admin/handover/handoverclosing/propose/"


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(morning(1404, 1, 16))
    return build.year(verification_interval=3)


def test_new_meeting_gets_a_drafted_decision(staff_client):
    page = submit_form(staff_client, URL, {"exception": "No criteria."}, twice=True).accepted()
    decision = HandoverClosing.objects.get().decision
    assert decision.text_en == "The cluster is handed over to the network."
    assert decision.text != decision.text_en
    assert Meeting.objects.get().key == "1404-01"
    assert staff_client.get(URL).url.startswith(page.url.partition("?")[0].partition("#")[0])


def test_later_meeting_needs_no_exception(staff_client):
    meeting = services.add_meeting(held_on=to_gregorian(1404, 2, 1))
    submit_form(staff_client, URL, {"held_on": "hidden"}).accepted()
    assert HandoverClosing.objects.get().decision.agenda_item.meeting == meeting


@pytest.mark.parametrize(
    ("day", "error"),
    [("1404/01/16", "Meet them or state an exception"), ("", "Fill in"), ("1409/01/01", "can be entered from")],
)
def test_bad_input_opens_nothing(staff_client, day, error):
    page = submit_form(staff_client, URL, {"held_on": day})
    assert error in " ".join(page.errors)
    assert ProgramYear.objects.count() == 1


def test_second_proposal_is_refused(staff_client, facilitator):
    stale = Person(facilitator).open(URL).form("exception")
    submit_form(staff_client, URL, {"exception": "First"})
    page = stale.submit({"exception": "Second thoughts"})
    assert "already linked to another proposed decision" in page.text
    assert "Second thoughts" in page.source
    assert Meeting.objects.count() == 1


def test_cancelled_meeting_frees_the_sign_off(staff_client, staff):
    submit_form(staff_client, URL, {"exception": "First"})
    services.move_meeting(meeting=Meeting.objects.get(), state="cancelled", by=staff, why="Holidays")
    submit_form(staff_client, URL, {"exception": "Second"}).accepted()
    assert HandoverClosing.objects.get().exception == "Second"


def test_signed_off_handover_has_no_form(staff):
    sign_off(staff)
    assert Person(staff).open(URL).find_form("exception") is None


@pytest.mark.parametrize(("days_ago", "meetings"), [(30, 1), (31, 2)])
def test_only_a_recent_meeting_is_the_default(staff_client, days_ago, meetings):
    services.add_meeting(held_on=today() - dt.timedelta(days=days_ago))
    submit_form(staff_client, URL, {"exception": "No criteria."}).accepted()
    assert Meeting.objects.count() == meetings


def test_nearest_meeting_is_the_default(staff_client):
    yesterday = services.add_meeting(held_on=today() - dt.timedelta(days=1))
    services.add_meeting(held_on=today() + dt.timedelta(days=80))
    submit_form(staff_client, URL, {"exception": "No criteria."}).accepted()
    assert HandoverClosing.objects.get().decision.agenda_item.meeting == yesterday
