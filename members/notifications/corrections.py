"""Messages to the people who were told of a record or an invitation that no longer exists."""

from typing import Any

from django.utils.translation import gettext_lazy as _

from members.domain.recipients import Topic, audience_of, recipients_of
from members.models import Firm, RepresentativeInvitation, ReturnRound
from members.notifications import message_kinds as kinds
from persian.digits import localised
from post.audience import audience
from post.models import Message
from post.outcome import Outcome, queue
from post.services import letter


def firm_deleted(firm: Firm) -> list[Message]:
    """Unsaved, for its representatives and for a contact who has had a message about it."""
    sent = Message.objects.filter(facts__firm=firm.pk).only("to", "state", "is_in_transit")
    told = {message.to for message in sent if message.has_left}
    text = _("The record of %(firm)s was entered by mistake and has been deleted")
    return [
        _message(person, text, {"firm": firm}, key=f"firm-deleted/{firm.key}/{person.key}")
        for person in recipients_of(firm, Topic.MEMBERSHIP)
        if person.user or told & set(person.addresses)
    ]


def survey_deleted(survey: ReturnRound) -> list[Message]:
    """Unsaved, for those who were reminded of it and still represent a member."""
    told = {person.address for person in audience(survey, [kinds.SURVEY_REMINDER]) if person.was_told}
    members = audience_of(Firm.objects.active(), Topic.MEMBERSHIP)
    people = {person.address: person for _firm, person in members if told & set(person.addresses)}
    text = _("The %(year)s survey was opened by mistake. You do not need to respond")
    return [
        _message(
            person,
            text,
            {"year": localised(survey.year.year, person.language)},
            key=f"survey-deleted/{survey.pk}/{place}",
        )
        for place, person in enumerate(people.values())
    ]


def tell_of_withdrawn_invitation(invitation: RepresentativeInvitation) -> Outcome:
    text = _("The invitation to represent %(firm)s was withdrawn")
    return queue(
        _message(person, text, {"firm": invitation.firm}, key=f"invitation-withdrawn/{invitation.pk}")
        for person in audience(invitation, [kinds.INVITATION])
        if person.was_told
    )


def _message(person: Any, text: Any, words: dict[str, Any], *, key: str) -> Message:
    firm = words.get("firm")
    about = {"facts": {"firm": firm.pk} if firm else None, "language": person.language, "owner": person.user}
    made: Message = letter(
        person.address, "members/email/withdrawn", words, subject=text, key=key, kind=kinds.WITHDRAWN, **about
    )
    return made
