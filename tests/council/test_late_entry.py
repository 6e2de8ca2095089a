"""The council's events, entered weeks after their day."""

import datetime as dt

import pytest

from council import services
from council.models import ActionItem, Meeting
from persian.jalali import today
from post.models import Message
from tests.council.build_proposals import coming, meeting_in, members
from tests.council.editing import clerk, send
from tests.support import build
from tests.support.close_vote import hold_meeting, meeting_url
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)


@pytest.mark.parametrize("state", ["draft", "called"])
def test_attendance_marks_the_meeting_held(staff_client, state):
    members()
    meeting_in(state=state)

    page = submit_form(staff_client, meeting_url(), button="Mark the rest present").accepted()

    assert "status is now “held”" in page.text
    assert Meeting.objects.get().state == "held"
    assert not Message.objects.exists()


def test_coming_meeting_is_not_held(staff_client):
    members()

    assert send(staff_client, coming(), act="rest").status_code == 200
    assert Meeting.objects.get().state == "draft"


def test_holding_needs_its_own_permission(client):
    members()
    client.force_login(clerk("view_meeting", "change_meeting", "change_attendance"))

    send(client, meeting_in(state="draft"), act="rest")

    assert Meeting.objects.get(state="draft").attendances.filter(status="present").count() == 4


@pytest.mark.parametrize(("days_late", "sent"), [(0, 4), (1, 0)])
def test_past_cancellation_tells_nobody(staff, time_machine, days_late, sent):
    members()
    meeting = build.agenda_item(coming()).meeting
    services.move_meeting(meeting=meeting, state="called", by=staff)
    invitations = Message.objects.count()
    time_machine.move_to(meeting.held_on + days_late * DAY)

    services.move_meeting(meeting=meeting, state="cancelled", by=staff, why="Dust storm")

    assert Message.objects.count() - invitations == sent


def test_past_second_call_needs_no_invitations(staff_client):
    meeting = hold_meeting(present=1)

    page = submit_form(staff_client, meeting_url("second-call"), {"held_on": meeting.held_on + DAY}).accepted()

    assert "ready to send" not in page.text


def test_past_seat_tells_nobody(staff_client, council_member):
    seat = {"person": council_member.full_name, "user": council_member.pk, "role": "actor"}
    term = {"valid_from": today() - 40 * DAY, "valid_to": today() - DAY}

    submit_form(staff_client, "/en/admin/council/seat/add/", seat | term).accepted()

    assert not Message.objects.exists()


@pytest.mark.parametrize("act", ["done", "cancel"])
def test_action_item_is_closed_on_its_day(staff_client, act):
    item = build.action_item()
    url = f"/en/admin/council/actionitem/{item.pk}/change/"
    for impossible in (item.meeting.held_on - DAY, today() + DAY):
        assert "Choose a date from" in staff_client.post(url, {"act": act, "on": impossible}).text

    staff_client.post(url, {"act": act, "on": item.meeting.held_on})

    assert ActionItem.objects.get().closed_on == item.meeting.held_on
