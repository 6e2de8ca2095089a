"""A message from the secretariat to one member."""

import uuid

from django.utils import translation
from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Cluster
from members import message_kinds as kinds
from members.models import Firm
from members.recipients import Topic, recipients_of
from post.outcome import Outcome, queue
from post.services import letter


def write_to_member(firm: Firm, *, text: str, by: User) -> Outcome:
    key, cluster, made = uuid.uuid4().hex, Cluster.objects.first(), []
    for person in recipients_of(firm, Topic.MEMBERSHIP):
        with translation.override(person.language):
            made.append(
                letter(
                    person.address,
                    "members/email/from_staff",
                    {"person": person.name, "text": text, "cluster": cluster},
                    subject=_("A message from the secretariat for %(firm)s") % {"firm": firm},
                    key=f"firm-message/{key}/{person.key}",
                    kind=kinds.FROM_STAFF,
                    about=firm,
                    facts={"firm": firm.pk},
                    owner=person.user,
                    author=by,
                )
            )
    return queue(made, unreachable=[] if made else [firm])
