"""The pages that confirm closing a month and reopening it. Record progress has their buttons."""

import datetime as dt

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.admin.replaced_forms import lead_to
from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.admin.desks.progress_groups import plan_rows
from actionplans.admin.desks.record_progress import may_open
from actionplans.admin.desks.sheet import Sheet
from actionplans.models import IndicatorReading, MonthLock, ProgressEntry
from actionplans.services import months
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may, read_or_write
from council.models import ProgramYear
from persian.jalali import format_day, month_bounds, month_of_year, today

LIST = "admin:actionplans_progress_desk"


@for_who_may("actionplans.lock_month")
def close_month(request: HttpRequest, year: int, month: int) -> HttpResponse:
    programme_year, first, last = find_month(year, month)
    user = signed_in_user(request)
    text = _("Nothing more can be recorded for %(first)s to %(last)s. Reopening needs a reason.")
    return confirm_step(
        request,
        model=MonthLock,
        title=_("Close the month to %(day)s?") % {"day": format_day(last)},
        consequences=[text % {"first": format_day(first), "last": format_day(last)}],
        details="actionplans/month_outstanding.html",
        context=outstanding(programme_year, first, last, user),
        form_class=forms.Form,
        button=_("Close month"),
        check=lambda: months.check_can_lock(programme_year, month),
        perform=lambda: months.lock_month(year=programme_year, month=month, by=user),
        done=_("%(month)s is closed.") % {"month": month_of_year(year, month)},
        back=list_url(year, last),
    )


@read_or_write
def reopen_month(request: HttpRequest, year: int, month: int) -> HttpResponse:
    user = signed_in_user(request)
    if not months.may_unlock(user):
        raise PermissionDenied
    programme_year, _first, last = find_month(year, month)
    return confirm_step(
        request,
        model=MonthLock,
        title=_("Reopen the month to %(day)s?") % {"day": format_day(last)},
        consequences=[_("The reason stays on record with your name.")],
        button=_("Reopen month"),
        check=lambda: months.check_can_unlock(programme_year, month),
        perform=lambda why: months.unlock_month(year=programme_year, month=month, by=user, reason=why),
        done=_("%(month)s has been reopened.") % {"month": month_of_year(year, month)},
        back=list_url(year, last),
    )


@read_or_write
@may_open
def monthly_close(request: HttpRequest) -> HttpResponse:
    """To-do messages that were already sent link to this address."""
    query = request.GET.dict() | ({"year": year} if (year := request.POST.get("year")) else {})
    return lead_to(request, reverse(LIST, query=query))


def find_month(year: int, month: int) -> tuple[ProgramYear, dt.date, dt.date]:
    if month not in range(1, 13):
        raise Http404
    found = get_object_or_404(ProgramYear, year=year)
    first, last = month_bounds(year, month)
    return found, first, last


def list_url(year: int, day: dt.date) -> str:
    return reverse(LIST, query={"year": year, "as_of": format_day(min(day, today()), "iso")})


def outstanding(year: ProgramYear, first: dt.date, last: dt.date, user: User) -> dict[str, int]:
    """How many plans still owe the month a report or a correction, and how many of its reports await verification."""
    rows = plan_rows(Sheet(year, last, user=user), [(first, last)])
    entries = ProgressEntry.objects.waiting().filter(activity__plan__year=year, as_of__range=(first, last))
    readings = IndicatorReading.objects.waiting().filter(indicator__plan__year=year, as_of__range=(first, last))
    return {
        "late": sum(row.missing > 0 or any(first <= one["as_of"] <= last for one in row.returned) for row in rows),
        "waiting": entries.count() + readings.count(),
    }
