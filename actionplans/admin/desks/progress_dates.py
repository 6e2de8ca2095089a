"""The one date of the progress table, and the months that it can lie in."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.utils.translation import gettext as _

from actionplans.admin.desks.progress_groups import is_in_spans
from actionplans.admin.desks.sheet import day_refusal, default_day, open_days
from actionplans.forms.desks.forms import DayForm
from actionplans.models import ActionPlan, MonthLock
from actionplans.services.months import has_ended
from council.models import ProgramYear
from persian.jalali import month_bounds, month_name, today

STARTED = (ProgramYear.State.RUNNING, ProgramYear.State.CLOSED)
Spans = list[tuple[dt.date, dt.date]]


@dataclass(frozen=True)
class Month:
    """``day``: its last one, or today. ``lock``: the record of its closing, while it is closed."""

    number: int
    name: str
    day: dt.date
    has_ended: bool
    lock: MonthLock | None


class TableDateForm(DayForm):
    """``spans``: the days that take reports. ``shown_on``: the date for which the submitted page listed its rows."""

    def __init__(self, data: Any, *, year: ProgramYear, spans: Spans, usual: dt.date) -> None:
        super().__init__(data if "as_of" in data else None)
        self.year = year
        self.spans = spans
        try:
            shown_on = dt.date.fromisoformat(data.get("shown_on", ""))
        except ValueError:
            shown_on = usual
        self.shown_on = max(year.start, min(shown_on, today(), year.end))

    def clean_as_of(self) -> dt.date:
        day: dt.date = self.cleaned_data["as_of"]
        if is_in_spans(day, self.spans):
            return day
        refusal = day_refusal(self.year, day, open_days(self.year))
        raise ValidationError(refusal or _("The plan is not in progress on this date."))

    @property
    def day(self) -> dt.date:
        return self.cleaned_data["as_of"] if self.is_valid() else self.shown_on


def has_started(year: ProgramYear) -> bool:
    return year.state in STARTED and year.start <= today()


def find_open_spans(plan: ActionPlan) -> Spans:
    """Return the days of open months on which the plan is in force and not stopped."""
    year = plan.year
    first = plan.baselines.order_by("version").first()
    if first is None or year.state not in STARTED:
        return []
    start = year.start if plan.baseline_on(year.start) else first.in_force_on
    end = plan.stopped_on - dt.timedelta(days=1) if plan.stopped_on else year.end
    spans = [(max(begin, start), min(last, end)) for begin, last in open_days(year)]
    return [(begin, last) for begin, last in spans if begin <= last]


def read_asked_day(request: HttpRequest, year: ProgramYear, spans: Spans) -> tuple[dt.date, str]:
    """Return the day to show, and why it is not the requested one."""
    day = usual = default_day(year, spans)
    if "as_of" in request.GET:
        form = DayForm(request.GET)
        if not form.is_valid():
            return usual, str(form.errors["as_of"][0])
        day = form.cleaned_data["as_of"]
    return (day, "") if year.start <= day <= min(today(), year.end) else (usual, day_refusal(year, day, spans))


def list_months(year: ProgramYear) -> list[Month]:
    """Return the months that have begun, newest first. One query."""
    newest = {row.month: row for row in MonthLock.objects.filter(year=year).select_related("by").order_by("pk")}
    locks = {month: row for month, row in newest.items() if row.is_locked}
    bounds = {month: month_bounds(year.year, month) for month in range(12, 0, -1)}
    return [
        Month(month, month_name(month), min(last, today()), has_ended(year, month), locks.get(month))
        for month, (first, last) in bounds.items()
        if first <= today()
    ]
