"""A gathering that ended earlier today is recorded, and invites nobody. It is 9:00."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from filing.models import StateChange
from notices.domain.audience import notices_for
from notices.domain.states import takes_answers
from notices.models import Notice
from notices.services import send_notice, write_letters
from persian.jalali import today
from post.delivery import deliver_due
from post.models import Message
from tests.market import build_needs
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("db", "english", "cluster", "stopped_clock")
NOT_OVER = "This gathering is not over yet."
PASSED = "Enter an end time that has not passed"


@pytest.fixture(autouse=True)
def member(db):
    return build_firms.representative(user=build.user(email="one@example.org")).firm


def preview(client, query="", **values):
    values = {"title": "Exports", "text": "A talk", "held_on": today(), "place": "Ahvaz"} | values
    return submit_form(client, reverse("notices:new") + query, values)


def save(page):
    saved = page.form("title").submit({"send": "1"})
    write_letters()
    return saved


def correct(client, notice, **values):
    return submit_form(client, reverse("notices:correct", args=[notice.pk]), values)


@pytest.mark.parametrize(
    ("query", "starts_at", "ends_at"), [("", "7:00", "8:00"), ("", "7:00", ""), ("?past=1", "", "")]
)
def test_ended_gathering_is_only_recorded(desk, member, query, starts_at, ends_at):
    page = preview(desk, query, starts_at=starts_at, ends_at=ends_at)
    assert "Nobody is invited." in page.text

    assert "no invitations were sent" in save(page).text
    assert not Message.objects.exists()
    assert notices_for(member) == []
    assert not takes_answers(Notice.objects.get())
    assert StateChange.objects.get(model="notices.notice").new == "recorded"


@pytest.mark.parametrize(("starts_at", "ends_at"), [("8:00", "12:00"), ("10:00", "")])
def test_unfinished_gathering_invites(desk, starts_at, ends_at):
    save(preview(desk, starts_at=starts_at, ends_at=ends_at))

    assert Message.objects.count() == 1


@pytest.mark.parametrize(
    ("days", "times", "advice"),
    [
        (0, {"starts_at": "10:00"}, NOT_OVER),
        (0, {"starts_at": "8:00", "ends_at": "12:00"}, NOT_OVER),
        (1, {}, "send a new invitation."),
    ],
)
def test_unfinished_gathering_is_not_recorded(desk, facilitator, days, times, advice):
    values = times | {"held_on": today() + dt.timedelta(days=days)}
    past = send_notice(notice=Notice(title="Fair", text="A talk", held_on=today() - dt.timedelta(1)), by=facilitator)

    assert advice in preview(desk, "?past=1", **values).text
    assert advice in correct(desk, past, **values).text


def test_other_senders_are_refused(client):
    agent = build.user()
    build_needs.buyer(agent)
    client.force_login(agent)

    page = save(preview(client, starts_at="7:00", ends_at="8:00"))

    assert PASSED in page.text
    assert not Notice.objects.exists()


def test_invitation_is_not_moved_into_the_past(desk):
    notice = build_notices.notice(day=2)

    page = correct(desk, notice, held_on=today(), starts_at="7:00", ends_at="8:00")

    assert PASSED in page.text


@pytest.mark.parametrize(("values", "queued"), [({"place": "Abadan"}, 0), ({"ends_at": "18:00"}, 1)])
def test_only_postponing_is_told_after_the_end(desk, time_machine, values, queued):
    notice = build_notices.notice(day=0, ends_at=dt.time(11))
    write_letters()
    deliver_due()
    time_machine.move_to(timezone.now() + dt.timedelta(hours=3))

    correct(desk, notice, **values).accepted()

    assert Message.objects.filter(state="waiting").count() == queued
