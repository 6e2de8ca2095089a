"""Where the editor leads after saving, which is usually the page that the user came from."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.http import urlencode

from actionplans.domain.editing.changes import SortedChanges
from actionplans.models import ActionPlan
from council.domain.proposal_links import asked_proposal, back_to_proposal
from council.models import Decision, ProgramYear

PLAN_PAGE = "admin:actionplans_actionplan_change"


def redirect_to_origin(request: HttpRequest, year: ProgramYear, plan_pk: int | str) -> HttpResponse:
    """Return to the year's planning page, whose links add ``?planning``, or else to the plan."""
    if "planning" in request.GET:
        return redirect("admin:actionplans_year", year.year)
    return redirect(PLAN_PAGE, plan_pk)


def redirect_after_add(request: HttpRequest, year: ProgramYear, plan_pk: str) -> HttpResponse:
    if "_addanother" in request.POST:
        return redirect(reverse("admin:actionplans_actionplan_add", query={"year": year.pk, "planning": ""}))
    if not request.user.has_perm("actionplans.change_actionplan"):
        return redirect_to_origin(request, year, plan_pk)
    url = reverse("admin:actionplans_edit", args=[plan_pk])
    if "planning" in request.GET:
        url += "?planning"
    return redirect(url)


def redirect_after_draft_save(request: HttpRequest, plan: ActionPlan, changes: SortedChanges) -> HttpResponse:
    if url := get_pledge_proposal_url(request, plan, changes):
        return redirect(url)
    return redirect_to_origin(request, plan.year, plan.pk)


def redirect_after_save(
    request: HttpRequest, plan: ActionPlan, changes: SortedChanges, decision: Decision | None
) -> HttpResponse:
    if decision and str(decision.pk) == request.GET.get("decision"):
        return back_to_proposal(decision)
    if url := get_pledge_proposal_url(request, plan, changes):
        return redirect(url)
    return redirect("admin:actionplans_actionplan_history", plan.pk)


def get_pledge_proposal_url(request: HttpRequest, plan: ActionPlan, changes: SortedChanges) -> str | None:
    """A user who came from a proposal and added a pledge returns there, with the plan's pledges ticked."""
    if not changes.adds_pledges:
        return None
    decision = asked_proposal(request)
    if decision is None or not request.user.has_perm("actionplans.propose_funding"):
        return None
    query = urlencode([("funding", pledge.pk) for pledge in plan.fundings.filter(decision=None)])
    return f"{reverse('admin:actionplans_funding_propose', args=[decision.pk])}?{query}"
