"""The kinds of message about ballots, action items and the contact form, and when each is still to be sent."""

from django.utils.translation import gettext_lazy as _

from council.calling.guests import Guest
from council.models import ActionItem, BallotPaper, Seat
from council.voters import voter_of
from persian.jalali import today
from post import kinds
from post.models import Message


def can_still_vote(message: Message) -> bool:
    papers = BallotPaper.objects.select_related("ballot__decision", "seat__institution")
    paper = papers.filter(pk=(message.facts or {}).get("paper")).first()
    guest = voter_of(paper).guest if paper and paper.ballot.takes_answers else None
    return guest is not None and guest.is_reached_at(message.to)


def is_still_to_do(message: Message) -> bool:
    """The item is open and due on the day that the message names, and its reader still owns it."""
    facts = message.facts or {}
    items = ActionItem.objects.open().filter(pk=message.about_id, due_on=facts.get("due_on"), reported_at=None)
    item = items.first()
    seat = Seat.objects.in_force(today()).select_related("user").filter(pk=facts.get("seat")).first()
    return item is not None and seat is not None and item.is_owned_by(seat) and Guest((seat,)).is_reached_at(message.to)


BALLOT = kinds.register("council.ballot", _("Ballot by mail"), check=can_still_vote)
BALLOT_WITHDRAWN = kinds.register("council.ballot_withdrawn", _("Withdrawal of a ballot"))
ACTION_ITEM = kinds.register("council.action_item", _("Reminder of an action item"), check=is_still_to_do)
CONTACT = kinds.register("council.contact", _("Message to the secretariat"))
