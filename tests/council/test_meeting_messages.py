"""Messages about a meeting follow today's facts, and the pages say what was queued."""

import datetime as dt

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse
from icalendar import Calendar

from council import services
from council.domain.calling.guests import guests_of
from council.models import Invitation, Meeting, Seat
from council.services.invitations import REMINDER, write_to
from council.services.new_addresses import resend_invitations
from persian.jalali import format_day, today, year_of
from post.delivery import deliver_due
from post.models import Message
from post.outcome import Outcome
from tests.council.editing import clerk, post, send
from tests.support import build
from tests.support.responses import shown_messages

pytestmark = pytest.mark.django_db
DAY = dt.timedelta(days=1)
ZAHRA, ALI = "zahra@example.org", "ali@example.org"


@pytest.fixture(scope="module")
def invitations_queued(shared_cast):
    """In two days, in a programme year that goes on for a while."""
    year = build.year(year_of(today()))
    type(year).objects.update(end=today() + 30 * DAY)
    build.seat("زهرا", email=ZAHRA)
    build.seat("علی", email=ALI, valid_to=today() + 2 * DAY)
    meeting = build.meeting(year=year, state="draft", held_on=today() + 2 * DAY, starts_at=dt.time(10), place="سالن")
    build.agenda_item(meeting)
    desk = Client()
    desk.force_login(shared_cast["facilitator"])
    post(desk, meeting, act="move-called")


@pytest.fixture
def called(invitations_queued):
    return Meeting.objects.get()


def delivered():
    """What leaves now, by address."""
    mail.outbox.clear()
    deliver_due()
    assert len({email.to[0] for email in mail.outbox}) == len(mail.outbox)
    return {email.to[0]: email for email in mail.outbox}


def entry_of(email):
    part = next(part for part in email.message().walk() if part.get_content_type() == "text/calendar")
    entry = Calendar.from_ical(part.get_payload(decode=True)).walk("VEVENT")[0]
    return str(entry["STATUS"]), entry["SEQUENCE"], entry["DTSTART"].dt.date()


def edit(desk, meeting, **changes):
    meeting = Meeting.objects.get(pk=meeting.pk)
    typed = {"held_on": format_day(meeting.held_on, "numeric"), "starts_at": "10:00", "place": meeting.place}
    typed |= {"number": meeting.number, "call": 1, "row_version": meeting.row_version}
    typed |= {"attendances-TOTAL_FORMS": 0, "attendances-INITIAL_FORMS": 0}
    return desk.post(reverse("admin:council_meeting_change", args=[meeting.pk]), typed | changes, follow=True)


def test_moving_a_called_meeting_tells_everybody_who_was_told_with_a_calendar_entry(desk, called):
    delivered()
    later = called.held_on + DAY

    page = edit(desk, called, held_on=format_day(later, "numeric"))

    assert {to: entry_of(email) for to, email in delivered().items()} == {
        ZAHRA: ("CONFIRMED", 1, later),
        ALI: ("CANCELLED", 1, later),
    }
    assert Outcome(queued=2).queued_text in shown_messages(page)
    post(desk, called, act="move-cancelled", why="سیل")
    assert list(delivered()) == [ZAHRA]


def test_a_change_that_no_invitation_says_sends_nothing_and_the_number_stays(desk, called):
    edit(desk, called, place_en="Hall")
    renumbered = edit(desk, called, number=9)

    assert list(renumbered.context["adminform"].form.errors) == ["number"]
    assert (Meeting.objects.get().place_en, Message.objects.count()) == ("Hall", 2)


def test_staff_are_warned_when_a_change_could_not_be_sent(desk, called):
    page = edit(desk, called, place="")

    assert shown_messages(page)[0].startswith("این تغییر به اعضا اطلاع داده نشد.")


def test_a_change_is_told_against_the_invitation_that_arrived(desk, called):
    delivered()
    edit(desk, called, place="تالار")
    services.call_again(meeting=called, by=None)

    assert "سالن" in delivered()[ZAHRA].body


@pytest.mark.parametrize("kind_name", ["council.invitation", ""])
def test_a_queued_invitation_is_not_sent_after_the_cancellation(desk, called, kind_name):
    Message.objects.update(kind_name=kind_name)

    post(desk, called, act="move-cancelled", why="سیل")

    assert {entry_of(email)[0] for email in delivered().values()} == {"CANCELLED"}


def test_a_queued_cancellation_is_not_sent_after_a_new_invitation(desk, called, facilitator):
    post(desk, called, act="move-cancelled", why="سیل")
    services.take_back_step(meeting=called, by=facilitator, why="برگزار می‌شود")
    post(desk, called, act="move-called")

    assert {entry_of(email)[0] for email in delivered().values()} == {"CONFIRMED"}


def test_a_queued_invitation_is_not_sent_to_somebody_whose_seat_has_ended(called):
    Seat.objects.filter(email=ALI).update(valid_to=today())

    assert list(delivered()) == [ZAHRA]


def test_a_queued_reminder_is_not_sent_after_an_apology(called):
    delivered()
    for guest in guests_of(called):
        write_to(guest, called, REMINDER, called=1, now=Invitation.objects.first().invited_at)

    Invitation.objects.filter(seat__email=ALI).update(answer="apology")

    assert list(delivered()) == [ZAHRA]


@pytest.mark.parametrize("was_sent", [False, True])
def test_the_invitation_reaches_a_new_address_once(called, was_sent):
    if was_sent:
        delivered()
    Seat.objects.filter(email=ALI).update(email="new@example.org")

    resend_invitations()
    resend_invitations()

    assert set(delivered()) - {ZAHRA} == {"new@example.org"}
    assert (Message.objects.count(), Invitation.objects.get(person="علی").message.to) == (3, "new@example.org")


def test_queued_minutes_do_not_go_to_an_address_that_was_replaced(desk, called):
    delivered()
    Meeting.objects.update(state="confirmed", held_on=today())
    post(desk, called, act="move-published")

    Seat.objects.filter(email=ALI).update(email="new@example.org")

    assert list(delivered()) == [ZAHRA]


def test_the_editor_says_how_many_were_written_to_and_who_was_not(desk, called):
    build.seat("نادر")
    services.call_again(meeting=called, by=None)

    page = send(desk, called, act="move-cancelled", why="سیل")

    outcome = Outcome(queued=2, unreachable=("نادر",))
    assert shown_messages(page)[1:] == [outcome.queued_text, outcome.unreachable_text]


def test_a_meeting_held_early_moves_in_everyones_calendar_once(desk, called):
    delivered()

    post(desk, called, act="today")
    again = send(desk, called, act="today")

    assert (again.status_code, *Meeting.objects.values_list("state", "held_on").get()) == (422, "held", today())
    assert {to: entry_of(email)[2] for to, email in delivered().items()} == {ZAHRA: today(), ALI: today()}


def test_a_meeting_is_not_brought_forward_into_an_earlier_year_or_without_permission(desk, called):
    type(called.year).objects.update(start=today() + DAY)
    assert send(desk, called, act="today").status_code == 422

    desk.force_login(clerk("view_meeting", "change_meeting"))
    assert send(desk, called, act="today").status_code == 403
    assert Meeting.objects.get().held_on == called.held_on
