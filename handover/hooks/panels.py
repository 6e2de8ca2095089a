"""What the council shows of this room: the kind of decision that closes the hand-over, and what stands beside one."""

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from council.models import Decision
from council.registries.effects import Kind
from handover.models import HandoverClosing
from handover.services.closing import missing_for


def decision_handover(decision, user):
    """The closing that rests on this decision, and the criteria that it confirmed. Two queries."""
    closing = HandoverClosing.objects.filter(decision=decision, state=HandoverClosing.State.CLOSED).first()
    criteria = list(decision.criteria.all())
    if closing is None and not criteria:
        return None
    is_sample = decision.is_sample or any(row.is_sample for row in criteria)
    context = {"closing": closing, "criteria": criteria, "is_sample": is_sample}
    return {"template": "handover/decision.html", "context": context}


def proposal_handover(decision, user):
    """What the council closes by this proposal, and what is missing. One query, three where it is tied."""
    closing = HandoverClosing.objects.filter(decision=decision).first()
    if closing is None:
        return None
    context = {"closing": closing, "missing": missing_for(decision)}
    return {"template": "handover/proposal.html", "context": context}


def closing_url(decision):
    """The page on which the closing is tied to a proposed decision; None once it is decided."""
    if decision.state != Decision.State.PROPOSED:
        return None
    return reverse("admin:handover_closing", args=[decision.pk])


CLOSE_HANDOVER = Kind(
    "close_handover", _("handover sign-off"), Q(handover_closing__isnull=False), closing_url, order=80
)
