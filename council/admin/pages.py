"""The page on which one decision is taken, for who comes from its form; the editor of the meeting does the same."""

import datetime as dt

from django.contrib import admin, messages
from django.core.exceptions import ValidationError
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext_lazy

from core.admin.pages import for_who_may
from core.governance import gettext as _
from council import services
from council.calling.proposals import last_sent, review_of
from council.electorate import quorum_of
from council.forms import DecideForm
from council.models import Decision, Meeting
from council.services.decisions import as_shown
from council.templatetags.council import meeting_name
from filing.audit.dry_run import rehearse
from persian.direction import reference

ADOPT = Decision.State.ADOPTED
ACTS = {
    ADOPT: gettext_lazy("Adopted"),
    Decision.State.REJECTED: gettext_lazy("Rejected"),
    Decision.State.DEFERRED: gettext_lazy("Deferred"),
    Decision.State.WITHDRAWN: gettext_lazy("Withdrawn"),
    Decision.State.PROPOSED: gettext_lazy("Propose again"),
}


def frame(request, model, **context):
    return admin.site.each_context(request) | {"opts": model._meta} | context


def find_meeting(pk):
    return get_object_or_404(Meeting.objects.select_related("year", "source"), pk=pk)


def show(request, refusal):
    for message in refusal.messages:
        messages.error(request, message)


@for_who_may("council.adopt_decision")
def decision_decide(request, object_id):
    """Record what the council decided; what was typed stays in the form when the act is refused."""
    decisions = Decision.objects.visible_to(request.user).select_related("agenda_item__meeting__year")
    decision = get_object_or_404(decisions.annotate(sent=last_sent("agenda_item__meeting")), pk=object_id)
    meeting = decision.agenda_item.meeting
    if meeting.is_between:
        return redirect("admin:council_decision_ballot", decision.pk)
    typed = request.POST if request.method == "POST" else None
    form = DecideForm(
        typed, initial={name: getattr(decision, name) for name in DecideForm.base_fields if name != "why"}
    )
    if typed is not None and form.is_valid() and take(request, decision, form):
        return redirect("admin:council_meeting_board", meeting.pk)
    is_waiting = decision.state == Decision.State.PROPOSED
    review = review_of(decision, decision.sent) if is_waiting else None
    context = frame(
        request,
        Decision,
        title=_("Record the council's decision"),
        decision=decision,
        meeting=meeting,
        meeting_name=meeting_name(meeting),
        quorum=quorum_of(meeting),
        form=form,
        found=foreseen(decision, request.user),
        acts=[(state, words) for state, words in ACTS.items() if state in steps_from(decision)],
        review=review,
        shown=as_shown(decision, review.fingerprint) if review else "",
        can_move=can_move(decision),
    )
    return render(request, "admin/council/decide.html", context)


def steps_from(decision):
    """The states that the proposal can take now."""
    meeting, steps = decision.agenda_item.meeting, Decision.TRANSITIONS[decision.state]
    if meeting.state in services.SETTLED or decision.is_continued:
        return set()
    if meeting.state == Meeting.State.CANCELLED:
        return steps & {Decision.State.WITHDRAWN, Decision.State.PROPOSED}
    return steps - {Decision.State.PROPOSED} if decision.agenda_item.continuation else steps


def can_move(decision):
    """Whether the proposal needs another meeting: it was deferred, or its own was cancelled."""
    is_stranded = decision.state == Decision.State.PROPOSED and not decision.agenda_item.meeting.is_open
    return is_stranded or decision.state == Decision.State.DEFERRED


def foreseen(decision, by):
    """What adopting a proposal would do, were the council of one mind; None unless its meeting is held."""
    if decision.state != Decision.State.PROPOSED or decision.agenda_item.meeting.state != Meeting.State.HELD:
        return None
    votes = dict.fromkeys(services.VOTES) | {"by_consensus": True, "taken_at": dt.time(12)}
    named = decision.votes.exists()
    return rehearse(lambda: services.adopt_decision(decision=decision, by=by, votes=None if named else votes))


def take(request, decision, form):
    """Run the chosen act; False, with the reason in the form, when it is refused."""
    act, why = request.POST.get("act"), form.cleaned_data["why"]
    try:
        if act == ADOPT:
            told = {"why": why, "votes": form.votes, "shown": request.POST.get("shown") or as_shown(decision)}
            decision = services.adopt_decision(decision=decision, by=request.user, **told)
        elif act in ACTS:
            decision = services.settle_decision(
                decision=decision, state=act, by=request.user, why=why, votes=form.votes
            )
        else:
            raise ValidationError(_("Select the council’s decision."))
    except ValidationError as refusal:
        form.add_error(None, refusal.messages)
        return False
    if decision.number:
        text = _("Decision %(number)s was adopted.") % {"number": reference(decision.number)}
    else:
        text = _("The decision’s status is now “%(state)s”.") % {"state": decision.get_state_display()}
    messages.success(request, text)
    return True


def locked(decision):
    """The decision as it stands now, with its meeting's row held."""
    _meeting, decision = services.lock(decision)
    return decision
