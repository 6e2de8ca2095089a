"""A message from the secretariat to one member."""

import uuid

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from members.domain.recipients import Topic, recipients_of
from members.models import Firm
from members.notifications import message_kinds as kinds
from post.outcome import Outcome, queue
from post.services import letter


def write_to_member(firm: Firm, *, text: str, by: User) -> Outcome:
    key = uuid.uuid4().hex
    made = [
        letter(
            person,
            "members/email/from_staff",
            {"firm": firm, "text": text},
            subject=_("A message from the secretariat for %(firm)s"),
            key=f"firm-message/{key}/{person.key}",
            kind=kinds.FROM_STAFF,
            about=firm,
            facts={"firm": firm.pk},
            author=by,
        )
        for person in recipients_of(firm, Topic.MEMBERSHIP)
    ]
    return queue(made, unreachable=[] if made else [firm])
