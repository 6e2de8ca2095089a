"""A year on one page: its plans, their weights, and the steps that staff take with them."""

from decimal import Decimal

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import Exists, OuterRef
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_POST, require_safe

from actionplans import services
from actionplans.forms import WeightsForm
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import undecided
from actionplans.planning.years import year_switch
from actionplans.services.earlier_approval import may_record_for
from actionplans.services.taking_back import has_progress
from actionplans.standing import closed_words
from core.admin.pages import for_who_may, framed
from core.forms.errors import refusal_in, refusal_told
from core.governance import gettext as _
from council.models import ProgramYear
from council.proposal_links import asked_proposal, back_to_proposal
from persian.jalali import today
from persian.pairs import in_language

ACTS = {
    "approve": ("council.approve_year", services.approve_year, gettext_lazy("The year is approved.")),
    "start": (
        "council.start_year",
        services.start_year,
        gettext_lazy("The year has started. You can now record progress."),
    ),
}
PERMISSIONS = {name: f"council.{name}_year" for name in ("approve", "start", "close")}
BACK = {  # the step that brought the year to its state
    ProgramYear.State.APPROVED: "approve",
    ProgramYear.State.RUNNING: "start",
    ProgramYear.State.CLOSED: "close",
}
NEXT_ACT = {
    ProgramYear.State.PLANNING: "approve",
    ProgramYear.State.APPROVED: "start",
    ProgramYear.State.RUNNING: "close",
}
frame = framed(ActionPlan)


@require_safe
@permission_required("actionplans.view_actionplan", raise_exception=True)
def year_board(request, year):
    """The plans of a year with state and weight, the sums, and the year's next step."""
    year = get_object_or_404(ProgramYear, year=year)
    awaits_decision = Exists(PlanProposal.objects.filter(undecided(), plan=OuterRef("pk")))
    plans = list(year.plans.annotate(awaits_decision=awaits_decision).select_related("lead").order_by("number"))
    act = NEXT_ACT.get(year.state)
    words = closed_words(plans)
    for plan in plans:
        plan.shown_name = in_language(plan.title, plan.title_en)
        plan.shown_state = words.get(plan.pk) or plan.get_state_display()
    context = frame(
        request,
        title=_("Programme year"),
        year=year,
        plans=plans,
        total=sum((plan.weight for plan in plans), Decimal(0)),
        approved_total=sum((plan.weight for plan in plans if plan.approved_by_id), Decimal(0)),
        act=act if act and request.user.has_perm(PERMISSIONS[act]) else None,
        may_take_back=may_take_back(year, request.user),
        is_over=today() >= year.end,
        may_amend=request.user.has_perm("actionplans.propose_plan") and year.state != ProgramYear.State.CLOSED,
        for_decision=carried_decision(request),
        proposal=asked_proposal(request),
        year_switch=year_switch(request.user, year),
        may_reweigh=request.user.has_perm("actionplans.propose_plan")
        and year.state != ProgramYear.State.CLOSED
        and any(plan.approved_by_id for plan in plans),
        may_propose=request.user.has_perm("actionplans.propose_plan") and year.plans.proposable().exists(),
        may_record_earlier=bool(plans) and may_record_for(year, request.user),
        may_import=request.user.has_perm("actionplans.add_actionplan") and year.state != ProgramYear.State.CLOSED,
    )
    return render(request, "admin/actionplans/year.html", context)


def may_take_back(year, user):
    if year.state not in BACK or not user.has_perm(PERMISSIONS[BACK[year.state]]):
        return False
    return year.state != ProgramYear.State.RUNNING or not has_progress(year)


def carried_decision(request):
    """The proposal for which somebody came here, for the links onwards."""
    decision = request.GET.get("decision", "")
    return f"?{urlencode({'decision': decision})}" if decision else ""


@require_POST
def year_act(request, year, act):
    """Approve or start the year; a refusal is shown on the year's page. Closing has a page of its own."""
    if act not in ACTS:
        raise Http404
    permission, service, done = ACTS[act]
    if not request.user.has_perm(permission):
        raise PermissionDenied
    year = get_object_or_404(ProgramYear, year=year)
    with refusal_told(request):
        service(year=year, by=request.user)
        messages.success(request, done)
    return redirect("admin:actionplans_year", year.year)


@require_POST
def year_take_back(request, year):
    """Take back the step that brought the year to its state, with the reason."""
    year = get_object_or_404(ProgramYear, year=year)
    if year.state in BACK and not request.user.has_perm(PERMISSIONS[BACK[year.state]]):
        raise PermissionDenied
    with refusal_told(request):
        services.take_back_step(year=year, by=request.user, why=request.POST.get("why", ""))
        messages.success(request, _("The step was undone. The year is back to its previous status."))
    return redirect("admin:actionplans_year", year.year)


@for_who_may("actionplans.propose_plan")
def weights_propose(request, year):
    """Put new weights of approved plans to a proposed decision; they are in force once it is adopted."""
    year = get_object_or_404(ProgramYear, year=year)
    form = WeightsForm(request.POST or None, year=year, initial={"decision": request.GET.get("decision")})
    if request.method == "POST" and form.is_valid():
        with refusal_in(form), transaction.atomic():
            form.discard_deferred(request.user)
            services.propose_weights(decision=form.cleaned_data["decision"], weights=form.changes, by=request.user)
            messages.success(
                request, _("The weights have been proposed. They take effect when the decision is adopted.")
            )
            if "decision" in request.GET:
                return back_to_proposal(form.cleaned_data["decision"])
            return redirect("admin:actionplans_year", year.year)
    context = frame(request, title=_("Propose new weights to the council"), year=year, form=form)
    return render(request, "admin/actionplans/weights.html", context)


def propose_these(request, plans):
    """The list's action: the page above, with these plans ticked. They are of one year."""
    rows = list(plans.values_list("year__year", "pk"))
    if len({year for year, _pk in rows}) != 1:
        messages.error(request, _("Select plans from a single year."))
        return None
    query = urlencode({"plan": [pk for _year, pk in rows]}, doseq=True)
    return redirect(f"{reverse('admin:actionplans_propose', args=[rows[0][0]])}?{query}")
