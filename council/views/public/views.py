"""Who sits on the council, and what each institution does in the cluster."""

from django.core.paginator import Paginator
from django.db.models import Count, Min, Q
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from core.cache.caching import public_page
from core.db import periods
from council.domain.electorate import Quorum, electors_of
from council.models import AgendaItem, Attendance, CouncilRule, Institution, MailRule, Meeting, Seat
from council.registries.panels import institution_panels
from council.views.public.register import filtered, public_register
from persian.jalali import today
from persian.ordering import by_name

LATEST_DECISIONS = 4
ON_A_PAGE = 20  # views and meetings of an institution


@require_safe
@public_page
def composition(request):
    """The next meeting, the latest decisions, and who sits on the council under which rule."""
    day = today()
    seats = list(Seat.objects.visible_to(request.user).select_related("institution", "alternate_for").order_by("pk"))
    rank = {role: place for place, role in enumerate(Seat.Role.values)}
    seats.sort(key=lambda seat: (rank[seat.role], seat.pk))
    current = [seat for seat in seats if seat.is_in_force(day)]
    rule = CouncilRule.objects.in_force(day)
    voting = [seat for seat in current if seat.is_voting and seat.alternate_for_id is None]
    meetings, decisions = Meeting.objects.select_related("year"), public_register(request.user)
    upcoming = meetings.filter(state=Meeting.State.CALLED, held_on__gte=day).order_by("held_on", "pk").first()
    context = {
        "room": "council",
        "seats": current,
        "terms": current + [seat for seat in seats if seat.has_ended(day)],
        "quorum": Quorum(rule, call=1, electors=electors_of(voting, {})),
        "rule": rule,
        "mail_rule": MailRule.objects.in_force(day),
        "meeting": upcoming or meetings.filter(state__in=Meeting.AFTER).order_by("held_on", "pk").last(),
        "decisions": latest(decisions),
        "register": decisions.aggregate(count=Count("pk"), since=Min("adopted_on")),
    }
    return render(request, "council/composition.html", context)


@require_safe
@public_page
def institution_list(request):
    """Every institution by kind, with its seats held today and its agreements. One query and the frame's one."""
    day = today()
    held = periods.in_force(day, start="seats__valid_from", end="seats__valid_to")
    institutions = Institution.objects.visible_to(request.user).annotate(
        held=Count("seats", filter=held, distinct=True), agreed=Count("agreements", distinct=True)
    )
    context = {
        "room": "council",
        "institutions": sorted(institutions, key=lambda row: (row.kind, by_name(row), row.pk)),
    }
    return render(request, "council/institution_list.html", context)


def latest(decisions):
    return list(decisions.for_rows().order_by("-adopted_on", "-number")[:LATEST_DECISIONS])


def public_remarks(institution, user):
    """What it said in published meetings; what led to a confidential decision is as confidential."""
    remarks = institution.remarks.filter(agenda_item__meeting__state=Meeting.State.PUBLISHED)
    if user.has_perm("council.view_decision"):
        return remarks
    return remarks.exclude(agenda_item__in=AgendaItem.objects.confidential())


@require_safe
@public_page
def institution_detail(request, key):
    """What an institution does in the cluster: its seats, what rooms above add, its views and meetings page by page."""
    institution = get_object_or_404(Institution.objects.visible_to(request.user), key=key)
    remarks = public_remarks(institution, request.user).select_related("agenda_item__meeting__year")
    attended = Meeting.objects.published().filter(
        Q(attendances__institution=institution) | Q(attendances__seat__institution=institution),
        attendances__status=Attendance.Status.PRESENT,
    )
    said = Paginator(remarks.order_by("-agenda_item__meeting__held_on", "agenda_item__order", "pk"), ON_A_PAGE)
    came = Paginator(attended.select_related("year").distinct().order_by("-held_on", "pk"), ON_A_PAGE)
    longer = max(said, came, key=lambda rows: rows.num_pages)
    page = longer.get_page(request.GET.get("page"))
    views, meetings = (
        page if rows is longer else rows.page(page.number) if page.number <= rows.num_pages else []
        for rows in (said, came)
    )
    context = {
        "room": "council",
        "institution": institution,
        "seats": list(institution.seats.order_by("-valid_from", "pk")),
        "remarks": list(views),
        "meetings": list(meetings),
        "page": page,
        "agreements": list(institution.agreements.visible_to(request.user).select_related("file")),
        "open_files": set(institution.agreements.with_file_for(request.user).values_list("pk", flat=True)),
        "decisions": latest(filtered({"institution": key}, request.user)),
        "panels": institution_panels.of(institution, request.user),
    }
    return render(request, "council/institution_detail.html", context)
