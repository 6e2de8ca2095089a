"""No form suggests a meeting that was held without its quorum, and no editor suggests meeting early."""

import datetime as dt

import pytest
from django.urls import reverse
from lxml import html

from actionplans.admin.editing.agenda import AgendaForm
from council.admin.moving import MoveForm
from editions.admin.publication import MeetingForm
from handover.admin.sign_off import SignOffForm
from persian.jalali import today
from tests.actionplans import build_plans
from tests.council.build_proposals import coming, hold, members
from tests.council.editing import board
from tests.support import build

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
DAY = dt.timedelta(days=1)


@pytest.fixture(params=[0, 1, 4], ids=["not typed yet", "no quorum", "quorum"])
def held(request):
    """A meeting, and whether it may be suggested."""
    members()
    meeting = build.meeting(held_on=today())
    if request.param:
        hold(meeting, present=request.param)
    return meeting, request.param != 1


def chosen(field):
    """What a browser submits for an untouched list."""
    return html.fromstring(str(field)).xpath("//select")[0].value or None


def test_publication(held):
    meeting, is_suggested = held

    assert chosen(MeetingForm([meeting])["meeting"]) == (str(meeting.pk) if is_suggested else None)


def test_sign_off(held):
    meeting, is_suggested = held

    assert chosen(SignOffForm()["meeting"]) == (str(meeting.pk) if is_suggested else None)


def test_new_plans(desk, held):
    meeting, is_suggested = held
    build_plans.draft(meeting.year, "100.00")
    page = desk.get(reverse("admin:actionplans_propose", args=[meeting.year.year]))

    assert chosen(page.context["form"]["meeting"]) == (str(meeting.pk) if is_suggested else None)


@pytest.mark.parametrize("may_add_meeting", [True, False])
def test_late_amendment(held, may_add_meeting):
    meeting, is_suggested = held
    form = AgendaForm()
    form.plan = build.plan(year=meeting.year)
    meeting.held_on = form.plan.year.end
    meeting.save()

    choices = form.list_meeting_choices(form.plan.year.start, form.plan.year.end, may_add_meeting=may_add_meeting)
    keys = [key for key, _label in choices]

    assert (keys[0] == f"meeting-{meeting.pk}") == is_suggested
    assert f"meeting-{meeting.pk}" in keys


def test_moving_suggests_none():
    build.meeting()

    assert chosen(MoveForm(build.agenda_item(build.meeting()), may_add_meeting=False)["meeting"]) is None


def test_main_button_before_the_day(desk):
    meeting = coming(state="called")
    meeting.year.end = today() + 30 * DAY
    meeting.year.save()
    build.agenda_item(meeting)
    page = html.fromstring(desk.get(board(meeting)).text)

    assert page.xpath("//*[@id='desk']//a[text()='Hold it today']")
    assert page.xpath("//*[@id='desk']//*[contains(@class, 'primary')]/text()") == ["Invitations and replies"]
