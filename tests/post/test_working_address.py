"""With only email or only SMS, a person who has both addresses is written to at the one that works."""

import datetime as dt
from types import SimpleNamespace

import pytest
from django.urls import reverse

from actionplans.notifications.letters import monthly
from council.domain.calling.guests import Guest
from council.domain.calling.links import answer_token, find_invited
from council.models import Cluster, Meeting
from council.notifications.reminders import address_of
from council.services import move_meeting
from ideas.notifications.letters import tell_released_scorer
from ideas.services.drafts import begin_own_draft
from members.models import ReturnRound
from members.notifications.survey_closing import warn_staff
from persian.jalali import today
from post.audience import current_address
from post.delivery import reason_to_drop
from post.models import Message
from tests.support import build

pytestmark = pytest.mark.usefixtures("english", "cluster")
BOTH = {"email": "sara@example.org", "mobile": "+989121234567"}


@pytest.fixture
def working(one_channel):
    return BOTH[one_channel.on]


def test_meeting_invitation_and_its_link(one_channel, working):
    seat = build.seat(**BOTH)
    tomorrow = today() + dt.timedelta(days=1)
    meeting = build.meeting(state=Meeting.State.DRAFT, held_on=tomorrow, starts_at=dt.time(10), place="Hall")
    build.agenda_item(meeting)
    move_meeting(meeting=meeting, state=Meeting.State.CALLED, by=None)
    message, token = Message.objects.get(), answer_token(meeting, Guest((seat,)))
    assert (message.to, bool(message.attachment)) == (working, one_channel.on == "email")
    assert not reason_to_drop(message)

    one_channel.enable(one_channel.off)
    assert find_invited(token)


def test_action_item_reminder(working):
    assert address_of(build.seat(**BOTH)) == working


def test_monthly_reminder(working):
    assert monthly(build.user(**BOTH), "key", 1, 1).to == working


def test_idea_draft(working):
    assert begin_own_draft(user=build.user(**BOTH), language="en").contact == working


def test_released_scorer(working):
    tell_released_scorer(SimpleNamespace(pk=1, scorer=build.user(**BOTH), idea=None))
    assert Message.objects.get().to == working


def test_survey_warning(working, staff):
    build.user(is_staff=True, **BOTH).groups.set(staff.groups.all())
    warn_staff(ReturnRound(pk=1, year=build.year()), today())
    assert Message.objects.get(to__in=BOTH.values()).to == working


def test_update_after_a_channel_was_removed(one_channel, working):
    assert current_address(build.user(**BOTH), BOTH[one_channel.off]) == working


def test_contact_form_needs_mail(one_channel, client):
    Cluster.objects.update(office_email="office@example.org")
    assert client.get(reverse("council:contact")).context["can_write"] == (one_channel.on == "email")
