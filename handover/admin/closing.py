"""The closing of the hand-over on the desk: tied to a proposed decision, with what is missing before one's eyes."""

from functools import partial

from django.contrib import admin
from django.shortcuts import get_object_or_404, render
from django.urls import path
from django.utils.translation import gettext as _

from actionplans.forms import editable_proposals
from core.admin.actions import Action, Actions
from core.admin.pages import for_who_may, frame
from core.admin.replaced_pages import ReplacedListAdmin
from council.domain.proposal_links import back_to_proposal
from council.models import Decision
from filing.admin import ReadOnlyAdmin
from handover import services
from handover.admin.forms import ClosingForm
from handover.admin.next_steps import next_steps
from handover.admin.sign_off import sign_off
from handover.models import HandoverClosing
from handover.services.closing import missing_for


@for_who_may("handover.propose_closing")
def closing_propose(request, pk):
    """What is missing; POST ties the closing with its exception, or takes it off. Seven queries."""
    decision = get_object_or_404(Decision.objects.select_related("agenda_item__meeting__year"), pk=pk)
    propose = Action(
        "propose",
        _("Link the sign-off to this decision"),
        form_class=ClosingForm,
        perform=partial(services.propose_closing, decision=decision, by=request.user),
        done=_("The handover will be signed off when the decision is adopted."),
        success_url=lambda _closing: back_to_proposal(decision).url,
    )
    withdraw = Action(
        "withdraw",
        _("Remove from the decision"),
        form_class=ClosingForm,
        perform=lambda seen, **_typed: services.withdraw_closing(decision=decision, seen=seen, by=request.user),
        done=_("The sign-off was removed from the decision."),
    )
    actions = Actions(request, [propose, withdraw])
    if response := actions.dispatch():
        return response
    closing = HandoverClosing.objects.filter(decision=decision).first()
    initial = {"exception": closing.exception if closing else ""}
    context = frame(request, HandoverClosing) | {
        "title": _("Sign off the handover by decision"),
        "decision": decision,
        "meeting": decision.agenda_item.meeting,
        "closing": closing,
        "seen": closing.version if closing else "",
        "is_proposed": editable_proposals().filter(pk=decision.pk).exists(),
        "missing": missing_for(decision),
        "form": actions.posted.form if actions.posted else ClosingForm(initial=initial),
        "problems": actions.refusals,
    }
    return render(request, "admin/handover/closing.html", context, status=actions.status)


@admin.register(HandoverClosing)
class HandoverClosingAdmin(ReplacedListAdmin, ReadOnlyAdmin):
    list_screen = "admin:handover_overview"
    list_screen_query = {"show": "finish"}
    fields = ["decision", "state", "exception", "closed_on", "proposed_by", "proposed_at"]
    own_pages = [
        path("propose/<int:pk>/", closing_propose, name="handover_closing"),
        path("propose/", sign_off, name="handover_sign_off"),
        path("next-steps/", next_steps, name="handover_next_steps"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)
