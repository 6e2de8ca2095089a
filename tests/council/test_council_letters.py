"""What the clock writes for the council: three letters about one thing; a meeting the day before."""

import datetime as dt

import pytest
import time_machine
from django.urls import reverse

from council import services
from council.models import Invitation
from post.models import Message
from post.tasks import clock
from tests.support import build

pytestmark = pytest.mark.django_db
DUE = dt.date(2024, 7, 5)
HELD = dt.date(2024, 5, 15)


def tick(day, hour=9, job="action items"):
    """One minute of the clock, at an hour of Tehran."""
    moment = dt.datetime.combine(day, dt.time(hour), dt.timezone(dt.timedelta(hours=3, minutes=30)))
    with time_machine.travel(moment, tick=False):
        clock.jobs()[job]()


def test_a_year_of_silence_brings_a_member_three_letters():
    build.action_item(seat=build.seat("نادر", email="member@example.org"), due_on=DUE)

    for day in range(-20, 365, 5):
        tick(DUE + dt.timedelta(days=day))

    assert list(Message.objects.values_list("to", flat=True)) == ["member@example.org"] * 3


def test_after_three_letters_without_an_answer_the_desk_asks_to_ring_the_owner(client, facilitator):
    silent = build.action_item(seat=build.seat(), due_on=DUE)
    build.action_item(seat=build.seat(), due_on=DUE + dt.timedelta(days=1))

    with time_machine.travel(dt.datetime(2024, 9, 4, 9, tzinfo=dt.UTC), tick=False):
        client.force_login(facilitator)
        (queue,) = [one for one in client.get(reverse("admin:index")).context["waiting"] if "due=ring" in one.url]
        listed = client.get(queue.url).context["cl"].queryset

        assert (queue.count, list(listed)) == (1, [silent])


@pytest.fixture
def called(facilitator):
    """A meeting that was called a week ahead; four members with an address."""
    meeting = build.meeting(held_on=HELD, state="draft", starts_at=dt.time(10, 30), place="سالن یک")
    build.agenda_item(meeting, title="بودجه")
    for name in ("coming", "silent", "sorry", "sends"):
        build.seat(name, email=f"{name}@example.org")
    with time_machine.travel(dt.datetime(2024, 5, 8, 9, tzinfo=dt.UTC), tick=False):
        services.move_meeting(meeting=meeting, state="called", by=facilitator)
    for name, answer, alternate in (("coming", "coming", ""), ("sorry", "apology", ""), ("sends", "alternate", "نادر")):
        Invitation.objects.filter(person=name).update(answer=answer, alternate=alternate)
    return meeting


def reminded():
    return Message.objects.filter(key__startswith="reminder/").order_by("to")


def test_a_meeting_is_remembered_the_day_before_by_all_who_may_come(called):
    for day, hour in ((13, 9), (14, 1), (14, 9), (14, 18), (15, 9)):
        tick(dt.date(2024, 5, day), hour, "reminders of meetings")
        assert reminded().exists() == ((day, hour) >= (14, 9))

    assert [letter.to for letter in reminded()] == ["coming@example.org", "sends@example.org", "silent@example.org"]
    letter = reminded()[0]
    for words in ("فردا", "۱۰:۳۰", "سالن یک", "بودجه"):
        assert words in letter.subject + letter.body
    assert "نادر را به‌عنوان جانشین معرفی کرده‌اید" in reminded()[1].body


def test_nobody_is_reminded_of_a_meeting_that_is_off_or_to_which_they_were_invited_today(called, facilitator):
    with time_machine.travel(dt.datetime(2024, 5, 14, 8, tzinfo=dt.UTC), tick=False):
        services.call_again(meeting=called, by=facilitator)
    tick(dt.date(2024, 5, 14), 18, "reminders of meetings")
    services.move_meeting(meeting=called, state="cancelled", by=facilitator, why="بیماری")
    tick(dt.date(2024, 5, 14), 19, "reminders of meetings")

    assert not reminded().exists()
