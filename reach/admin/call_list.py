"""The call list: its page, the calls that are noted on it, and its export."""

from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.exceptions import PermissionDenied, ValidationError
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import get_language, ngettext, override
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from core.admin.pages import REFUSED, for_who_may, framed
from core.admin.search import LONGEST_SEARCH
from core.sample_marks import sample_context
from members.importing.sending import send_list
from members.models import Firm
from members.registries.lists import ENDINGS, Sheet
from persian.cities import city_name
from persian.digits import sent_number
from persian.jalali import format_day, today, year_of
from persian.numbers import number
from persian.text import normalise
from reach import services
from reach.domain.call_list import CallList, Row, list_years
from reach.models import Visit, left_to_colleagues
from trainings.domain.firm_counts import trained_between

CALLS = "calls"
MAY_READ = ["reach.view_visit", "members.view_firm"]
MAY_EXPORT = "members.export_firm"
PER_PAGE = 50
PER_PRINT = 1000
NOTE = "note-"
frame = framed(Visit)


@dataclass(frozen=True)
class RefusedCall:
    """``firm`` is None if it was deleted while the page was open."""

    firm: Firm | None
    note: str
    reason: str


def read_query(parameters: QueryDict) -> tuple[int, str]:
    """The year and the search. The year is 0 if it is no number."""
    year = sent_number(parameters.get("year") or str(year_of(today())))
    return year, normalise(parameters.get("q", ""), one_line=True)[:LONGEST_SEARCH]


@for_who_may(MAY_READ)
def call_list(request: HttpRequest) -> HttpResponse:
    years = list_years()
    year, query = read_query(request.GET)
    if year not in years:
        raise Http404
    refused = note_calls(request) if request.method == "POST" else []
    if request.method == "POST" and not refused:
        return redirect(request.get_full_path())
    listed = CallList(signed_in_user(request), *years[year], query)
    is_for_print = "print" in request.GET
    page = Paginator(listed.keys(), PER_PRINT if is_for_print else PER_PAGE).get_page(request.GET.get("page"))
    rows = listed.rows(page)
    typed = {call.firm: call.note for call in refused}
    context = frame(
        request,
        title=_("Call list"),
        year=year,
        years=list(years),
        query=query,
        page=page,
        rows=[(row, typed.get(row.firm, "")) for row in rows],
        refused=refused,
        unknown=trained_between(listed.first, listed.last).with_unknown_firm().count(),
        own=set(left_to_colleagues(request.user).values_list("pk", flat=True)),
        is_for_print=is_for_print,
        may_note=request.user.has_perm("reach.add_visit") and not is_for_print,
        **sample_context(row.firm for row in rows),
    )
    return render(request, "admin/reach/call_list.html", context, status=REFUSED if refused else 200)


def note_calls(request: HttpRequest) -> list[RefusedCall]:
    """Record every note that was typed, also for a member who has left the list since."""
    if not request.user.has_perm("reach.add_visit"):
        raise PermissionDenied
    notes = {name: text for name, text in request.POST.dict().items() if name.startswith(NOTE) and text.strip()}
    refused = []
    for name, note in notes.items():
        firm = Firm.objects.surviving(pk=sent_number(name.removeprefix(NOTE)))
        if firm is None:
            refused.append(RefusedCall(None, note, _("This no longer exists.")))
            continue
        try:
            services.note_call(firm=firm, note=note, by=signed_in_user(request))
        except ValidationError as error:
            refused.append(RefusedCall(firm, note, " ".join(error.messages)))
    if count := len(notes) - len(refused):
        text = ngettext("%(count)s call was noted.", "%(count)s calls were noted.", count)
        messages.success(request, text % {"count": number(count)})
    elif not notes:
        messages.info(request, _("Type a note beside each member that you rang, then save."))
    return refused


@permission_required([*MAY_READ, MAY_EXPORT], raise_exception=True)
def export_call_list(request: HttpRequest, ending: str) -> Any:
    if ending not in ENDINGS:
        raise Http404
    return send_list(request, CALLS, request.GET.urlencode(), ending)


def open_call_list(user: User, parameters: str) -> Sheet:
    """Raises ValidationError if the person may not read the list, or its year is unknown."""
    if not user.has_perms(MAY_READ):
        raise ValidationError(_("You no longer have permission to export this list."), code="refused")
    years = list_years()
    year, query = read_query(QueryDict(parameters))
    if year not in years:
        raise ValidationError(_("These filters are not available for this list."), code="refused")
    listed = CallList(user, *years[year], query)

    @override(get_language())  # a CSV file is still being written after its request has ended
    def lines(firms: Any) -> list[list[str]]:
        return [cells(row) for row in listed.rows(firms.values_list("pk", flat=True))]

    return Sheet(
        name=f"call-list-{year}",
        title=_("Call list"),
        heads=[
            _("Firm"),
            _("City"),
            _("Contact person"),
            _("Phone"),
            _("Last reached"),
            _("Last call"),
            _("Notes"),
        ],
        rows=listed.firms(),
        lines=lines,
        address=f"{reverse('admin:reach_call_list')}?{parameters}",
    )


def cells(row: Row) -> list[str]:
    return [
        f"{row.firm} ({_('Sample')})" if row.firm.is_sample else str(row.firm),
        city_name(row.firm.city),
        row.person,
        row.phone,
        format_day(row.last_reached, "iso") if row.last_reached else "",
        format_day(row.call.visited_on, "iso") if row.call else "",
        row.call.note if row.call else "",
    ]
