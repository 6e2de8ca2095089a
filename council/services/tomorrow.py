"""Remind invitees the day before a meeting, unless they declined."""

import datetime as dt
from functools import partial

from django.utils import timezone

from council.domain.calling.guests import people_on
from council.models import Invitation, Meeting
from council.services.invitations import REMINDER, key_of, write_to
from persian.jalali import today
from post.services import written
from post.tasks.failed_jobs import do_each

JOB = "reminders of meetings"
FIRST_HOUR = 8  # no reminders at night


def remind_of_meetings() -> None:
    """Idempotent scheduled job. One query if no meeting is due, three once everyone is reminded."""
    if timezone.localtime().hour < FIRST_HOUR:
        return
    near = Meeting.objects.filter(state=Meeting.State.CALLED, held_on=today() + dt.timedelta(days=1))
    for meeting in near.select_related("year").order_by("pk"):
        remind_of(meeting)


def remind_of(meeting: Meeting) -> None:
    """Skips people who were invited today."""
    rows = list(meeting.invitations.select_related("seat__user", "seat__alternate_for").order_by("-round", "pk"))
    newest = [row for row in rows if row.round == rows[0].round]
    coming = {row.seat_id: row for row in newest if row.answer != Invitation.Answer.APOLOGY}
    if not coming or timezone.localdate(newest[0].invited_at) == today():
        return
    called = newest[0].round
    guests = people_on(row.seat for row in coming.values())
    letters = {key_of(REMINDER, meeting, called, guest): guest for guest in guests}
    there = written(letters)
    missing = [key for key in letters if key not in there]
    if missing:
        write = partial(write_to, meeting=meeting, letter=REMINDER, called=called, now=timezone.now())
        agenda = list(meeting.agenda.all())

        def remind(key: str) -> None:
            guest = letters[key]
            write(guest, agenda=agenda, announced=coming[guest.seats[0].pk].alternate)

        do_each(JOB, missing, remind)
