"""“Record an earlier decision”: one form for a year's plans and budget, or for the handover."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import Count, OuterRef, Subquery, Sum
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.admin.planning.asking import zero_weights
from actionplans.domain.defaults import plan_weights
from actionplans.forms.paper_form import PaperDecisionForm
from actionplans.importing.undo import UndoPlans
from actionplans.models import Funding, PlanProposal
from actionplans.services import earlier_approval
from core.admin.pages import REFUSED, for_who_may, frame
from core.forms.confirming import bind_tick
from core.forms.errors import refusal_in
from core.governance import gettext as _
from core.office import is_office
from council.models import Cluster, Decision, PaperMinutes, ProgramYear
from council.services.paper_decisions import PERMISSION, Paper, release_scan
from filing.models import ImportBatch
from handover.services import earlier_handover
from persian.digits import localised, sent_number

HANDOVER = "handover"


class PaperForm(PaperDecisionForm):
    fieldsets = [(None, {"fields": [("decided_on", "number"), "scan", "saved_scan", "zero_weights", "is_public"]})]

    def __init__(self, *args: Any, year: ProgramYear | None, user: User) -> None:
        super().__init__(*args)
        self.add_paper_fields(user)
        self.year = year if year and not earlier_approval.obstacle(year) else None
        self.problems = earlier_approval.approval_problems(self.year) if self.year else []
        if self.year and (zeros := zero_weights(list(self.year.plans.order_by("number")))):
            label = _("The weights of 0 are intended")
            self.fields["zero_weights"] = forms.BooleanField(label=label, help_text=" ".join(zeros))
            bind_tick(self, "zero_weights", zeros)

    def clean(self) -> dict[str, Any]:
        if self.year and "decided_on" in self.cleaned_data:
            with refusal_in(self, at_fields=True):
                earlier_approval.check_paper_date(self.year, self.cleaned_data["decided_on"])
        for problem in self.problems:
            self.add_error(None, problem)
        return self.cleaned_data


def open_subjects(cluster: Cluster) -> dict[str, str]:
    """What can still be recorded, with labels: years that have drafts first, and the handover last."""
    years = ProgramYear.objects.filter(state=ProgramYear.State.PLANNING).annotate(drafts=Count("plans"))
    subjects = {
        str(year.year): _("Plans and budget for %(year)s") % {"year": localised(year.year)}
        for year in sorted(years, key=lambda year: (not year.drafts, -year.year))
        if not earlier_approval.obstacle(year)
    }
    return subjects if earlier_handover.obstacle(cluster) else subjects | {HANDOVER: _("Handover to the network")}


@for_who_may(PERMISSION)
def earlier_decision(request: HttpRequest) -> HttpResponse:
    """``?subject=`` is a year or “handover”. The page also lists what has been recorded."""
    cluster = Cluster.objects.first()
    if cluster is None:
        return redirect("admin:setup")
    if "minutes" in request.POST:
        return change_release(request)
    subjects = open_subjects(cluster)
    subject = request.GET.get("subject") or next(iter(subjects), "")
    year = None if subject in ("", HANDOVER) else get_object_or_404(ProgramYear, year=sent_number(subject[:5]))
    sent = (request.POST, request.FILES) if request.method == "POST" else ()
    form = PaperForm(*sent, year=year, user=signed_in_user(request))
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            return record(request, year, form.paper)
    years = PlanProposal.objects.filter(decision=OuterRef("decision")).values("plan__year__year")
    context = frame(
        request,
        Decision,
        title=_("Record an earlier decision"),
        cluster=cluster,
        subjects=subjects,
        subject=subject,
        obstacle=earlier_approval.obstacle(year) if year else subject and earlier_handover.obstacle(cluster),
        form=form,
        recorded=PaperMinutes.objects.select_related("decision__revocation").annotate(plan_year=Subquery(years[:1])),
        **(year_summary(year) if year else {"is_ready": bool(subject)}),
    )
    return render(request, "admin/earlier_decision.html", context, status=REFUSED if form.errors else 200)


def year_summary(year: ProgramYear) -> dict[str, Any]:
    seen = earlier_approval.fingerprint(year)  # first, so that an edit during this request is noticed
    plans = list(year.plans.annotate(activity_count=Count("activities")).order_by("number"))
    lines = Funding.objects.pending().pledged_only().filter(plan__year=year)
    weights = plan_weights(year, [plan.pk for plan in plans])
    for plan in plans:
        plan.weight = weights.get(plan, plan.weight)
    return {
        "year": year,
        "seen": seen,
        "plans": plans,
        "activity_count": sum(plan.activity_count or 1 for plan in plans),
        "budget": lines.aggregate(total=Sum("pledged"))["total"],
        "is_ready": bool(plans),
    }


def record(request: HttpRequest, year: ProgramYear | None, paper: Paper) -> HttpResponse:
    user = signed_in_user(request)
    if year is None:
        earlier_handover.record_earlier_handover(paper=paper, by=user)
        messages.success(request, _("The handover was recorded."))
        return redirect("admin:earlier_decision")
    earlier_approval.record_earlier_approval(year=year, paper=paper, by=user, seen=request.POST.get("seen", ""))
    if is_office():
        messages.success(request, _("The decision was recorded. You can now enter progress."))
    else:
        messages.success(request, _("The decision was recorded and the plans are public. You can now enter progress."))
    if ImportBatch.objects.filter(kind=UndoPlans.kind, subject=str(year.year), undone_at=None).exists():
        return redirect("admin:actionplans_progress_import", year.year)  # the same file may have a progress column
    return redirect(reverse("admin:actionplans_progress_desk", query={"year": year.year}))


def change_release(request: HttpRequest) -> HttpResponse:
    if not request.user.has_perm("council.change_paperminutes"):
        raise PermissionDenied
    minutes = get_object_or_404(PaperMinutes, pk=sent_number(request.POST["minutes"][:18]))
    release_scan(minutes=minutes, is_public="release" in request.POST, by=signed_in_user(request))
    messages.success(request, _("Saved."))
    return redirect("admin:earlier_decision")
