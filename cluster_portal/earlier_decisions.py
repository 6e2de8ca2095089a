"""“Record an earlier decision”: one form for a year's plans and budget, or for the handover."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import Count, Sum
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render

from accounts.current_user import signed_in_user
from actionplans.models import Funding
from actionplans.services import earlier_approval
from actionplans.shares import FULL, sum_of
from core.admin.pages import REFUSED, for_who_may, framed
from core.forms.errors import refusal_in
from core.governance import gettext as _
from core.governance import gettext_lazy
from council.models import Cluster, Decision, PaperMinutes, ProgramYear
from council.services.paper_decisions import PERMISSION, Paper, release_scan
from handover.services import earlier_handover
from persian.digits import localised, sent_number
from persian.forms import JalaliDateField, NormalisedCharField

HANDOVER = "handover"


class PaperForm(forms.Form):
    decided_on = JalaliDateField(label=gettext_lazy("Date of the decision"))
    number = NormalisedCharField(label=gettext_lazy("Number of the paper minutes"), max_length=40)
    scan = forms.FileField(
        label=gettext_lazy("Scan of the minutes"),
        help_text=gettext_lazy("A PDF or a photo. Council members can always open it."),
        widget=forms.FileInput({"accept": ".pdf,.jpg,.jpeg,.png"}),
    )
    is_public = forms.BooleanField(label=gettext_lazy("Show the scan to the public"), required=False)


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
    form = PaperForm(request.POST, request.FILES) if request.method == "POST" else PaperForm()
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            return record(request, year, Paper(**form.cleaned_data))
    context = framed(Decision)(
        request,
        title=_("Record an earlier decision"),
        cluster=cluster,
        subjects=subjects,
        subject=subject,
        obstacle=earlier_approval.obstacle(year) if year else subject and earlier_handover.obstacle(cluster),
        form=form,
        recorded=PaperMinutes.objects.select_related("decision__revocation"),
        **(year_summary(year) if year else {"is_ready": bool(subject)}),
    )
    return render(request, "admin/earlier_decision.html", context, status=REFUSED if form.errors else 200)


def year_summary(year: ProgramYear) -> dict[str, Any]:
    seen = earlier_approval.fingerprint(year)  # first, so that an edit during this request is noticed
    plans = list(year.plans.annotate(activity_count=Count("activities")).order_by("number"))
    lines = Funding.objects.pending().pledged_only().filter(plan__year=year)
    weight = sum_of(plan.weight for plan in plans)
    return {
        "year": year,
        "seen": seen,
        "plans": plans,
        "activity_count": sum(plan.activity_count for plan in plans),
        "budget": lines.aggregate(total=Sum("pledged"))["total"],
        "weight": weight,
        "is_ready": weight == FULL,
    }


def record(request: HttpRequest, year: ProgramYear | None, paper: Paper) -> HttpResponse:
    user = signed_in_user(request)
    if year is None:
        earlier_handover.record_earlier_handover(paper=paper, by=user)
        messages.success(request, _("The handover was recorded."))
        return redirect("admin:earlier_decision")
    earlier_approval.record_earlier_approval(year=year, paper=paper, by=user, seen=request.POST.get("seen", ""))
    messages.success(request, _("The decision was recorded and the plans are public. You can now enter progress."))
    return redirect("admin:actionplans_progress_import", year.year)


def change_release(request: HttpRequest) -> HttpResponse:
    if not request.user.has_perm("council.change_paperminutes"):
        raise PermissionDenied
    minutes = get_object_or_404(PaperMinutes, pk=sent_number(request.POST["minutes"][:18]))
    release_scan(minutes=minutes, is_public="release" in request.POST, by=signed_in_user(request))
    messages.success(request, _("Saved."))
    return redirect("admin:earlier_decision")
