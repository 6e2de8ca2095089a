"""Helpers for the council's admin pages."""

from django.contrib import admin, messages
from django.shortcuts import get_object_or_404

from accounts.replaced_forms import lead_to
from core.admin.pages import for_who_may
from council import services
from council.models import Decision, Meeting
from council.proposal_links import proposal_url


def frame(request, model, **context):
    return admin.site.each_context(request) | {"opts": model._meta} | context


def find_meeting(pk):
    return get_object_or_404(Meeting.objects.select_related("year", "source"), pk=pk)


def show(request, refusal):
    for message in refusal.messages:
        messages.error(request, message)


@for_who_may("council.adopt_decision")
def decision_decide(request, object_id):
    decisions = Decision.objects.visible_to(request.user).select_related("agenda_item__meeting")
    return lead_to(request, proposal_url(get_object_or_404(decisions, pk=object_id)))


def can_move(decision):
    """Whether the proposal needs another meeting: it was deferred, or its own was cancelled."""
    is_stranded = decision.state == Decision.State.PROPOSED and not decision.agenda_item.meeting.is_open
    return is_stranded or decision.state == Decision.State.DEFERRED


def locked(decision):
    """The decision as it stands now, with its meeting's row held."""
    _meeting, decision = services.lock(decision)
    return decision
