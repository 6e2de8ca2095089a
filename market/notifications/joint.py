"""Messages about joint bids: to a firm that is asked, to one whose part has ended, and to the leader a partner left."""

from collections.abc import Iterable

from django.utils.translation import gettext_lazy as _

from council.domain.addresses import absolute_lazy
from market.domain.needs.links import partner_token
from market.domain.needs.people import audience_for
from market.models import AnswerPartner
from market.notifications import message_kinds as kinds
from market.notifications.composing import Composer, keyed
from members.domain.recipients import Recipient
from members.models import Firm
from post.models import Message
from post.outcome import Outcome, queue

ASKED = "asked"
ENDED = "ended"
LEFT = "left"
SUBJECTS = {
    ASKED: _("A firm in your network has invited you to make a joint bid"),
    ENDED: _("The joint bid continues without your firm"),
    LEFT: _("A partner has left your joint bid"),
}


def tell_partners(kind: str, partners: Iterable[AnswerPartner]) -> Outcome:
    """The rows belong to one bid, which has its request and firm loaded."""
    return tell(kind, [(partner, partner.firm) for partner in partners])


def tell_leader(partner: AnswerPartner) -> Outcome:
    return tell(LEFT, [(partner, partner.answer.firm)])


def tell(kind: str, told: list[tuple[AnswerPartner, Firm]]) -> Outcome:
    composer = Composer(told[0][0].answer.need)
    people = audience_for(composer.need, [firm for _partner, firm in told])
    made = [
        compose(composer, kind, partner, firm, to, key)
        for partner, firm in told
        for key, to in keyed(f"joint-{kind}/{partner.pk}/{partner.stamp}", people.of(firm))
    ]
    return queue(made, unreachable=people.unreachable)


def compose(composer: Composer, kind: str, partner: AnswerPartner, firm: Firm, to: Recipient, key: str) -> Message:
    is_withdrawn = partner.answer.state == partner.answer.State.WITHDRAWN
    context = {"kind": kind, "leader": partner.answer.firm, "partner": partner.firm, "is_withdrawn": is_withdrawn}
    if kind == ASKED:
        context["url"] = absolute_lazy("market:need_together", partner_token(partner, to))
    return composer.write(
        kinds.PARTNER_REQUEST if kind == ASKED else kinds.PARTNER_CHANGE,
        "joint",
        _("The joint bid was withdrawn") if is_withdrawn else SUBJECTS[kind],
        to,
        key=key,
        firm=firm,
        context=context,
        facts={"partner": partner.pk, "stamp": int(partner.stamp)},
    )
