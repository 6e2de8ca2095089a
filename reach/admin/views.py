"""Admin pages beside the list of visits: gatherings, members not reached, and completing a follow-up."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import OuterRef, Q
from django.db.models.functions import Coalesce
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from accounts.domain.current_user import signed_in_user
from core.admin.admin import LONGEST_SEARCH
from core.admin.pages import REFUSED, for_who_may, framed
from core.db.pagination import how_many
from core.forms.errors import refusal_in
from members.models import Firm
from notices.models import READ, SEND, Notice
from persian.cities import canonical_city, city_spellings, stored_cities
from persian.text import normalise
from reach import services
from reach.domain import sources
from reach.domain.counts import members_not_reached
from reach.forms import GatheringForm
from reach.models import Visit, left_to_colleagues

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


@require_safe
@permission_required(["reach.view_visit", "members.view_firm"], raise_exception=True)
def not_reached(request: HttpRequest) -> HttpResponse:
    query = normalise(request.GET.get("q", ""), one_line=True)[:LONGEST_SEARCH]
    cities = stored_cities(Firm.objects.all()) if query else []
    wanted = {query.casefold(), canonical_city(query)}
    names = {city: "\n".join(city_spellings(city)).casefold() for city in cities}
    in_city = Q(city__in=[city for city in cities if any(text in names[city] for text in wanted)])
    firms = Firm.objects.filter(Q(name__icontains=query) | Q(name_en__icontains=query) | in_city)
    page = Paginator(members_not_reached(signed_in_user(request), firms), PER_PAGE).get_page(request.GET.get("page"))
    shown = Firm.objects.in_bulk([pk for pk, _day in page])
    context = frame(
        request,
        title=_("Not reached for a year"),
        page=page,
        query=query,
        rows=[(shown[pk], day) for pk, day in page],
        own=set(left_to_colleagues(request.user).values_list("pk", flat=True)),
    )
    return render(request, "admin/reach/not_reached.html", context)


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
