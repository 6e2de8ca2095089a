"""The monthly round: a list of plans, each leading to its own progress page."""

import datetime as dt
from itertools import groupby
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from accounts.replaced_forms import lead_to
from actionplans.desks.forms import DayForm
from actionplans.desks.progress import chosen_year
from actionplans.desks.progress_groups import GROUPS, plan_rows
from actionplans.desks.sheet import Sheet, day_refusal, default_day, open_days, open_text
from actionplans.models import ProgressEntry
from core.admin.pages import for_who_may, framed
from core.sample_marks import sample_context
from council.models import ProgramYear
from persian.jalali import month_bounds, month_name, to_jalali, today

TEMPLATE = "actionplans/progress_list.html"
STARTED = (ProgramYear.State.RUNNING, ProgramYear.State.CLOSED)
frame = framed(ProgressEntry)


@for_who_may("actionplans.record_progress")
def progress_list(request: HttpRequest) -> HttpResponse:
    if request.method == "POST":
        return lead_to(request, request.path)
    year = chosen_year(request)
    others = [one for one in ProgramYear.objects.filter(state__in=STARTED).order_by("-year") if one != year]
    context = frame(request, title=_("Record progress"), year=year, other_years=others)
    if year is None or year.state not in STARTED or today() < year.start:
        return render(request, TEMPLATE, context)
    spans = open_days(year)
    day, refusal = asked_day(request, year, spans)
    sheet = Sheet(year, day, user=request.user)
    rows = plan_rows(sheet, spans)
    if asked := next((row for row in rows if str(row.plan.number) == request.GET.get("plan")), None):
        return redirect(asked.url)
    context |= {
        "sheet": sheet,
        **sample_context(row.plan for row in rows),
        "refusal": refusal,
        "groups": [(*GROUPS[key], list(found)) for key, found in groupby(rows, lambda row: row.group)],
        "first": next((row for row in rows if row.group in ("returned", "due")), None),
        "reported": sum(row.group in ("waiting", "done") and not row.missing for row in rows),
        "expected": sum(row.group != "idle" or row.missing > 0 for row in rows),
        "month": month_name(to_jalali(day)[1]),
        "months": [] if sheet.is_closed else months(year),
        "open_text": open_text(year, spans),
    }
    return render(request, TEMPLATE, context)


def asked_day(request: HttpRequest, year: ProgramYear, spans: list[tuple[dt.date, dt.date]]) -> tuple[dt.date, str]:
    """Return the day to show, and why the requested one takes no reports."""
    day = usual = default_day(year, spans)
    if "as_of" in request.GET:
        form = DayForm(request.GET)
        if not form.is_valid():
            return usual, str(form.errors["as_of"][0])
        day = form.cleaned_data["as_of"]
    return day if year.start <= day <= min(today(), year.end) else usual, day_refusal(year, day, spans)


def months(year: ProgramYear) -> list[dict[str, Any]]:
    """The months that have begun, newest first."""
    bounds = {month: month_bounds(year.year, month) for month in range(12, 0, -1)}
    return [
        {"name": month_name(month), "day": min(last, today()), "is_over": last <= today()}
        for month, (first, last) in bounds.items()
        if first <= today()
    ]
