"""The way back from a page that links something to a proposal."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from council.models import Decision
from persian.digits import sent_number


def proposal_url(decision: Any) -> str:
    """The proposal in its meeting's editor, or its page among the decisions by correspondence."""
    if decision.paper:
        return reverse("admin:council_decision_change", args=[decision.pk])
    item = decision.agenda_item
    if item.meeting.is_between:
        return reverse("admin:council_decision_ballot", args=[decision.pk])
    return f"{item_url(item)}#dec-{decision.pk}"


def proposal_url_for(decision: Any, user: Any) -> str:
    """Only those who record decisions may open a ballot's page; others get the decision's record."""
    if decision.agenda_item.meeting.is_between and not user.has_perm("council.adopt_decision"):
        return reverse("admin:council_decision_change", args=[decision.pk])
    return proposal_url(decision)


def revocation_url(decision: Decision) -> str:
    return reverse("admin:council_decision_revoke", args=[decision.pk])


def item_url(item: Any) -> str:
    return f"{reverse('admin:council_meeting_board', args=[item.meeting_id])}?item={item.pk}"


def back_to_proposal(decision: Any) -> HttpResponse:
    return redirect(proposal_url(decision))


def asked_proposal(request: HttpRequest) -> Decision | None:
    """The proposal from which the user came, named by ``?decision=``."""
    key = sent_number(request.GET.get("decision", "")[:18])
    if key is None:
        return None
    return Decision.objects.visible_to(request.user).select_related("agenda_item__meeting").filter(pk=key).first()
