"""The pages on which a change of an approved plan, or its stop, is put to a proposed decision."""

from django.contrib import admin, messages
from django.contrib.auth.decorators import permission_required
from django.db import transaction
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from actionplans import services
from actionplans.amending.forms import AmendForm, StopForm
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import is_undecided
from actionplans.planning.asking import weights_asked
from actionplans.planning.proposing import back_to_meeting
from core.admin.pages import for_who_may
from core.forms.errors import refusal_in, refusal_told
from council.models import Decision

Act, State = PlanProposal.Act, ActionPlan.State


def find_plan(pk, states):
    """A plan on which such an act is possible; 404 for every other one."""
    plan = get_object_or_404(ActionPlan.objects.select_related("year"), pk=pk)
    if plan.current_state not in states:
        raise Http404
    return plan


@for_who_may("actionplans.propose_plan")
def plan_amend(request, pk):
    """New weight, dates, activities and targets over the baseline in force; the public sees nothing of it before."""
    plan = find_plan(pk, {State.APPROVED, State.RUNNING})
    baseline = plan.baselines.order_by("-version").first()
    form = AmendForm(request.POST or None, plan=plan, baseline=baseline, initial=asked(request))
    if request.method == "POST" and form.is_valid() and propose(request, form, Act.AMEND):
        messages.success(request, _("The change has been proposed. It takes effect when the decision is adopted."))
        if "weight" in form.payload and (asks := weights_asked(plan.year)):
            messages.warning(request, asks)
        return back_to_meeting(form.cleaned_data["decision"])
    context = frame(request, plan, title=_("Propose a change to the plan"), form=form, baseline=baseline)
    return render(request, "admin/actionplans/amend.html", context)


@for_who_may("actionplans.propose_plan")
def plan_stop(request, pk):
    """Put to a decision that a plan stops, with new weights of the others where the council wants them."""
    plan = find_plan(pk, {State.APPROVED, State.RUNNING})
    if plan.stopped_on is not None:
        raise Http404
    form = StopForm(request.POST or None, plan=plan, initial=asked(request))
    if request.method == "POST" and form.is_valid() and propose(request, form, Act.STOP):
        messages.success(
            request, _("Stopping the plan has been proposed. It takes effect when the decision is adopted.")
        )
        return back_to_meeting(form.cleaned_data["decision"])
    context = frame(request, plan, title=_("Propose stopping the plan"), form=form)
    return render(request, "admin/actionplans/stop.html", context)


def last_proposal(plan):
    """The plan's newest link to a proposal that is not adopted, with ``is_undecided``; or None. One query.

    A rejected amendment is history, but a plan whose approval was rejected still needs a way back to being a draft.
    """
    rows = plan.proposals.exclude(decision__state=Decision.State.ADOPTED)
    if plan.state != State.PROPOSED:
        rows = rows.exclude(decision__state=Decision.State.REJECTED)
    proposal = rows.select_related("decision__agenda_item__meeting__year").order_by("-pk").first()
    if proposal is not None:
        proposal.is_undecided = is_undecided(proposal.decision)
    return proposal


@require_POST
@permission_required("actionplans.propose_plan", raise_exception=True)
def plan_withdraw(request, pk):
    """Remove a plan from a proposal that is not adopted."""
    plan = get_object_or_404(ActionPlan, pk=pk)
    proposal = last_proposal(plan)
    if proposal is None or str(proposal.decision_id) != request.POST.get("decision"):
        messages.info(request, _("The plan is no longer linked to that proposal."))
    else:
        with refusal_told(request):
            services.withdraw_proposal(proposal=proposal, by=request.user)
            messages.success(request, _("The plan was removed from the proposal."))
    return redirect("admin:actionplans_actionplan_change", plan.pk)


def asked(request):
    return {"decision": request.GET.get("decision", "")}


def propose(request, form, act):
    """All of it or nothing; a refusal stands in the form."""
    decision = form.cleaned_data["decision"]
    with refusal_in(form):
        with transaction.atomic():
            services.propose_plans(decision=decision, plans=[form.plan], act=act, by=request.user, payload=form.payload)
            if weights := getattr(form, "weights", None):
                services.propose_weights(decision=decision, weights=weights, by=request.user)
        return True
    return False


def frame(request, plan, **context):
    return admin.site.each_context(request) | {"opts": ActionPlan._meta, "plan": plan, "year": plan.year} | context
