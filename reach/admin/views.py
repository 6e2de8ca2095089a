"""Admin pages beside the list of visits: gatherings, and completing a follow-up."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import OuterRef
from django.db.models.functions import Coalesce
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from accounts.domain.current_user import signed_in_user
from core.admin.pages import REFUSED, for_who_may, framed
from core.db.pagination import how_many
from core.forms.errors import refusal_in
from notices.models import READ, SEND, Notice
from reach import services
from reach.domain import sources
from reach.forms import GatheringForm
from reach.models import Visit

PER_PAGE = 50
frame = framed(Visit)


def gatherings() -> Any:
    return Notice.objects.filter(held_on__isnull=False).select_related("plan")


@require_safe
@permission_required(READ, raise_exception=True)
def gathering_list(request: HttpRequest) -> HttpResponse:
    came = sources.attendances().filter(notice=OuterRef("pk")).annotate(one=Coalesce("firm__merged_into", "firm"))
    rows = gatherings().annotate(firms=how_many(came, different="one")).order_by("-held_on", "-pk")
    page = Paginator(rows, PER_PAGE).get_page(request.GET.get("page"))
    return render(request, "admin/reach/gatherings.html", frame(request, title=_("Gatherings"), page=page))


@for_who_may([READ, SEND, "members.view_firm"])
def gathering_page(request: HttpRequest, pk: int) -> HttpResponse:
    notice = get_object_or_404(gatherings(), pk=pk)
    form = GatheringForm(request.POST if request.method == "POST" else None, notice=notice)
    if form.is_valid():
        with refusal_in(form), transaction.atomic():
            if "plan" in form.changed_data:
                services.set_gathering_plan(notice=notice, plan=form.cleaned_data["plan"], by=signed_in_user(request))
            if firms := form.cleaned_data.get("firms"):
                services.add_attendees(notice=notice, firms=firms)
            messages.success(request, _("Saved."))
            return redirect(request.path)
    context = frame(
        request,
        title=str(notice),
        notice=notice,
        form=form,
        attendances=sources.attendances().filter(notice=notice).select_related("firm"),
        is_held=services.takes_attendance(notice),
    )
    return render(request, "admin/reach/gathering.html", context, status=REFUSED if form.errors else 200)


@require_POST
@permission_required("reach.change_visit", raise_exception=True)
def follow_up_done(request: HttpRequest, pk: int) -> HttpResponse:
    visit = Visit.objects.visible_to(request.user).filter(pk=pk).first()
    if visit is None:
        messages.info(request, _("This visit has been deleted."))
        return redirect("admin:reach_visit_changelist")
    services.complete_follow_up(visit=visit, by=signed_in_user(request))
    messages.success(request, _("The follow-up is marked as done."))
    return redirect("admin:members_firm_change", visit.firm_id)
