"""The steps that staff take with a year and its plans."""

from functools import partial

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_POST

from accounts.models import User
from actionplans import services
from actionplans.admin.planning.year_page import LAST_STEP
from actionplans.forms import WeightsForm, offered_decisions, require_decision
from actionplans.models import ActionPlan
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.forms.errors import refusal_told
from core.governance import gettext as _
from council.domain.proposal_links import back_to_proposal
from council.models import ProgramYear
from persian.jalali import today

ACTS = {
    "approve": ("council.approve_year", services.approve_year, gettext_lazy("The year is approved.")),
    "start": (
        "council.start_year",
        services.start_year,
        gettext_lazy("The year has started. You can now record progress."),
    ),
}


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
        if act == "approve" and year.start <= today() and request.user.has_perm("council.start_year"):
            service, done = approve_and_start, _("The year is approved and has started. You can now record progress.")
        service(year=year, by=request.user)
        messages.success(request, done)
    return redirect("admin:actionplans_year", year.year)


@transaction.atomic
def approve_and_start(*, year: ProgramYear, by: User) -> None:
    services.start_year(year=services.approve_year(year=year, by=by), by=by)


@require_POST
def year_take_back(request, year):
    """Take back the step that brought the year to its state, with the reason."""
    year = get_object_or_404(ProgramYear, year=year)
    if year.state in LAST_STEP and not request.user.has_perm(f"council.{LAST_STEP[year.state]}_year"):
        raise PermissionDenied
    with refusal_told(request):
        services.take_back_step(year=year, by=request.user, why=request.POST.get("why", ""))
        messages.success(request, _("The step was undone. The year is back to its previous status."))
    return redirect("admin:actionplans_year", year.year)


@for_who_may("actionplans.propose_plan")
def weights_propose(request, year):
    """Put new weights of approved plans to a proposed decision; they are in force once it is adopted."""
    year = get_object_or_404(ProgramYear, year=year)

    @transaction.atomic
    def save(form):
        form.discard_deferred(request.user)
        services.propose_weights(decision=form.cleaned_data["decision"], weights=form.changes, by=request.user)
        return back_to_proposal(form.cleaned_data["decision"]) if "decision" in request.GET else None

    hint = _(
        "Enter the new weights. Unchanged weights are not included in the decision. All weights must add up to 100."
    )
    return confirm_step(
        request,
        model=ActionPlan,
        title=_("Propose new weights to the council"),
        subject=_("Year %(year)s") % {"year": year},
        consequences=[hint],
        check=lambda: require_decision(offered_decisions(year)),
        form_class=partial(WeightsForm, year=year, initial={"decision": request.GET.get("decision")}),
        button=_("Propose"),
        save=save,
        back=reverse("admin:actionplans_year", args=[year.year]),
        done=_("The weights have been proposed. They take effect when the decision is adopted."),
        context={"help_page": "changes"},
    )


def propose_these(request, plans):
    """The list's action: the page above, with these plans ticked. They are of one year."""
    rows = list(plans.values_list("year__year", "pk"))
    if len({year for year, _pk in rows}) != 1:
        messages.error(request, _("Select plans from a single year."))
        return None
    query = urlencode({"plan": [pk for _year, pk in rows]}, doseq=True)
    return redirect(f"{reverse('admin:actionplans_propose', args=[rows[0][0]])}?{query}")
