"""The kinds of message that the council sends, and whether a queued one is still to be sent.

Invitations, reminders and ballots carry links that act in a member's name, and the minutes may name confidential action
items, so staff read none of them in the outbox.
"""

from typing import Any

from django.utils.translation import pgettext_lazy

from core.governance import gettext_lazy as _
from council.domain.calling.guests import Guest, people_on
from council.domain.calling.links import newest_rows
from council.domain.voters import voter_of
from council.models import ActionItem, BallotPaper, Invitation, Meeting, Seat
from persian.jalali import today
from post import kinds
from post.models import Message


def facts_of(message: Message) -> dict[str, Any]:
    return message.facts or {}


def rows_invited_by(message: Message) -> list[Invitation]:
    """The recipient's rows, if the meeting still matches the message and this is their address.

    Notice of a change still goes out on the day itself: a meeting that was brought forward begins at once.
    """
    states = [Meeting.State.CALLED, *(Meeting.AFTER if facts_of(message)["round"] > 1 else ())]
    meeting = Meeting.objects.filter(pk=message.about_id, state__in=states, held_on__gte=today()).first()
    rows = [row for row in newest_rows(meeting) if row.round == facts_of(message)["round"]] if meeting else []
    for guest in people_on(row.seat for row in rows):
        if guest.address == message.to and any(seat.pk in facts_of(message)["seats"] for seat in guest.seats):
            return [row for row in rows if row.seat in guest.seats]
    return []


def is_still_invited(message: Message) -> bool:
    return bool(rows_invited_by(message))


def is_still_expected(message: Message) -> bool:
    """A reminder says “tomorrow”, and is not for somebody who has sent apologies."""
    rows = rows_invited_by(message)
    return any(row.answer != Invitation.Answer.APOLOGY and row.meeting.held_on > today() for row in rows)


def is_not_invited_again(message: Message) -> bool:
    later = Invitation.objects.filter(meeting=message.about_id, round__gt=facts_of(message)["round"])
    return not later.filter(seat__in=facts_of(message)["seats"]).exists()


def is_still_their_address(message: Message) -> bool:
    """Minutes that list action items are only for somebody who still holds a seat."""
    seats = Seat.objects.in_force(today()) if facts_of(message).get("has_tasks") else Seat.objects.all()
    seats = seats.filter(pk__in=facts_of(message)["seats"]).select_related("user").order_by("pk")
    return any(guest.address == message.to for guest in people_on(seats))


def can_still_vote(message: Message) -> bool:
    papers = BallotPaper.objects.select_related("ballot__decision", "seat__institution")
    paper = papers.filter(pk=facts_of(message)["paper"]).first()
    guest = voter_of(paper).guest if paper and paper.ballot.takes_answers else None
    return guest is not None and guest.is_reached_at(message.to)


def is_still_to_do(message: Message) -> bool:
    """The item is open and due on the day that the message names, and its reader still owns it."""
    facts = facts_of(message)
    items = ActionItem.objects.open().filter(pk=message.about_id, due_on=facts["due_on"], reported_at=None)
    item = items.first()
    seat = Seat.objects.in_force(today()).select_related("user").filter(pk=facts["seat"]).first()
    return item is not None and seat is not None and item.is_owned_by(seat) and Guest((seat,)).is_reached_at(message.to)


INVITATION = kinds.register("council.invitation", _("Council meeting invitation"), check=is_still_invited)
REMINDER = kinds.register("council.reminder", _("Council meeting reminder"), check=is_still_expected)
CANCELLATION = kinds.register(
    "council.cancellation", _("Council meeting cancellation"), staff_readable=True, check=is_not_invited_again
)
MINUTES = kinds.register("council.minutes", _("Council meeting minutes"), check=is_still_their_address)
BALLOT = kinds.register("council.ballot", pgettext_lazy("council", "Vote by correspondence"), check=can_still_vote)
BALLOT_WITHDRAWN = kinds.register("council.ballot_withdrawn", _("Withdrawal of a vote by correspondence"))
ACTION_ITEM = kinds.register("council.action_item", _("Action item reminder"), check=is_still_to_do)
CONTACT = kinds.register("council.contact", _("Message to the secretariat"))
