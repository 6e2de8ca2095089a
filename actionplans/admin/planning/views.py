"""Views for planning a year and proposing its plans."""

from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import ngettext, pgettext

from accounts.domain.current_user import signed_in_user
from actionplans.admin.planning.beginning import begin, offered
from actionplans.admin.planning.proposing import ProposalForm, back_to_meeting
from actionplans.admin.planning.years import default_year, year_switch, years_to_open
from actionplans.models import ActionPlan, Funding
from actionplans.services.earlier_approval import may_record_for
from actionplans.services.opening import open_year
from core.admin.pages import for_who_may, framed
from core.forms.errors import refusal_in, refusal_told
from core.governance import gettext as _
from council.domain.proposal_links import asked_proposal
from council.models import Cluster, ProgramYear
from persian.digits import localised, sent_number

ALL_PLANS = "admin:actionplans_actionplan_changelist"
frame = framed(ActionPlan)


@for_who_may("actionplans.view_actionplan")
def planning(request: HttpRequest) -> HttpResponse:
    """Leads to the current year or to ``?year=``; where there is none, POST opens one."""
    may_plan = request.user.has_perm("actionplans.add_actionplan")
    if request.method == "POST":
        if not may_plan:
            raise PermissionDenied
        if not request.user.has_perm("council.add_programyear"):
            return redirect("admin:actionplans_planning")
        with refusal_told(request):
            expected = sent_number(request.POST.get("year", "")[:4])
            extend = "extend" in request.POST and request.user.has_perm("council.change_cluster")
            opened = open_year(by=signed_in_user(request), expected=expected, extend=extend)
            return redirect("admin:actionplans_begin", opened.year)
        return redirect("admin:actionplans_planning")
    asked = sent_number(request.GET.get("year", "")[:4])
    year = ProgramYear.objects.filter(year=asked).first() if asked else default_year()
    if not may_plan:
        year = year or ProgramYear.objects.plannable().order_by("-year").first()
        return redirect("admin:actionplans_year", year.year) if year else redirect(ALL_PLANS)
    if year is not None and "open" not in request.GET:
        return redirect("admin:actionplans_year", year.year)
    cluster = Cluster.objects.first()
    context = frame(
        request,
        title=pgettext("menu", "Plans"),
        year_switch=year_switch(signed_in_user(request), None),
        cluster=cluster,
        may_open=request.user.has_perm("council.add_programyear"),
        may_change=request.user.has_perm("council.change_cluster"),
        **(years_to_open(cluster, asked) if cluster else {}),
    )
    return render(request, "admin/actionplans/open_year.html", context)


@for_who_may("actionplans.add_actionplan")
def year_begin(request: HttpRequest, year: int) -> HttpResponse:
    """Choose what to copy: plans and activities of last year, adopted ideas, open gaps."""
    of_year = get_object_or_404(ProgramYear, year=year)
    if request.method == "POST":
        with refusal_told(request):
            made = begin(request.POST, of_year, signed_in_user(request))
            text = ngettext("%(count)s draft plan was created.", "%(count)s draft plans were created.", made)
            if made:
                messages.success(request, text % {"count": localised(made)})
            else:
                messages.info(request, _("The year already has these plans. Nothing was copied again."))
            return redirect("admin:actionplans_year", year)
        return redirect("admin:actionplans_begin", year)
    context = frame(request, title=_("Choose a starting point for the year"), year=of_year, **offered(request, of_year))
    context["year_switch"] = year_switch(signed_in_user(request), of_year)
    return render(request, "admin/actionplans/begin_year.html", context)


@for_who_may("actionplans.propose_plan")
def plans_propose(request: HttpRequest, year: int) -> HttpResponse:
    """Choose draft plans and where the council decides on them; warns of obstacles to approval first."""
    of_year = get_object_or_404(ProgramYear, year=year)
    may_table = request.user.has_perms(["council.add_decision", "council.add_agendaitem", "council.add_meeting"])
    form = ProposalForm(request.POST or None, year=of_year, may_table=may_table, initial=asked_plans(request, of_year))
    if form.is_ready():
        with refusal_in(form, at_fields=True):
            decision = form.propose(signed_in_user(request))
            if form.cleaned_data["plans"]:
                done = _("The plans have been proposed. They will be approved when the decision is adopted.")
            else:
                done = _("The budget lines are proposed. They will be approved when the decision is adopted.")
            messages.success(request, done)
            is_from_year = form.cleaned_data["decision"] and "decision" not in request.GET
            return redirect("admin:actionplans_year", year) if is_from_year else back_to_meeting(decision)
    others = ProgramYear.objects.exclude(pk=of_year.pk).filter(plans__in=ActionPlan.objects.proposable()).distinct()
    context = frame(request, title=_("Propose plans to the council"), year=of_year, form=form, others=others)
    context["may_record_earlier"] = may_record_for(of_year, signed_in_user(request))
    context["proposal"] = asked_proposal(request)
    return render(request, "admin/actionplans/propose.html", context)


def asked_plans(request: HttpRequest, year: ProgramYear) -> dict[str, Any]:
    """Preselect the plans ticked in the list, or all drafts when coming from a proposal or the planning page."""
    decision = request.GET.get("decision", "")
    plans = request.GET.getlist("plan")
    if (decision or "all" in request.GET) and not plans:
        plans = [str(key) for key in year.plans.proposable().values_list("pk", flat=True)]
    lines = Funding.objects.unproposed().filter(plan__year=year).values_list("pk", flat=True)
    return {"decision": decision, "plans": plans, "fundings": list(lines) if "budget" in request.GET else []}
