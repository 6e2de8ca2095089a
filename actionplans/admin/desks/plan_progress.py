"""The page on which one plan's progress is recorded: activities, indicators and evidence."""

import datetime as dt
import re
import uuid
from dataclasses import dataclass, field
from typing import Any

from django.contrib import admin, messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.html import format_html, format_html_join

from accounts.views.guards.closed_forms import closed_form
from actionplans.admin.desks.indicators import ReadingRowForm, indicator_lines
from actionplans.admin.desks.progress import carry_over, filled_forms, record, tell
from actionplans.admin.desks.progress_groups import next_to_report
from actionplans.admin.desks.sent import AnswerForm, answer, answer_forms, dismissed_for, with_taken
from actionplans.admin.desks.sheet import Line, Sheet, day_refusal, open_days
from actionplans.admin.detail.selectors import progress_summary
from actionplans.domain.progress.figures import default_day
from actionplans.forms.desks.attachments import keep_files, kept_token
from actionplans.forms.desks.forms import DayForm, RowForm
from actionplans.models import ActionPlan, LeadReport
from core.admin.pages import REFUSED, for_who_may
from core.forms.errors import refusal_in
from core.governance import gettext as _
from council.models import ProgramYear
from persian.jalali import format_day
from persian.pairs import in_language

URL = "admin:actionplans_actionplan_progress"
MAY_READ = "actionplans.add_indicatorreading"
ACTIVITY_FIELD = re.compile(r"a(\d+)-(?:percent|same|narrative|evidence|kept)")
Spans = list[tuple[dt.date, dt.date]]
RowForms = list[RowForm | ReadingRowForm]


@dataclass
class Submission:
    """The filled rows of a request that are not recorded yet, and how many were."""

    activities: list[RowForm] = field(default_factory=list)
    readings: list[ReadingRowForm] = field(default_factory=list)
    answers: list[AnswerForm] = field(default_factory=list)
    saved: list[Any] = field(default_factory=list)
    is_checked: bool = False

    @property
    def is_empty(self) -> bool:
        return not (self.activities or self.readings or self.answers)

    def get_failed_rows(self) -> list[Line | ReadingRowForm]:
        """Return the rows that could not be saved; none if saving was not attempted."""
        if not self.is_checked:
            return []
        return [*(form.line for form in self.activities), *self.readings]


def open_spans(plan: ActionPlan) -> Spans:
    """The days of open months on which the plan is in force and not stopped."""
    year = plan.year
    first = plan.baselines.order_by("version").first()
    if first is None or year.state not in (ProgramYear.State.RUNNING, ProgramYear.State.CLOSED):
        return []
    start = year.start if plan.baseline_on(year.start) else first.in_force_on
    end = plan.stopped_on - dt.timedelta(days=1) if plan.stopped_on else year.end
    spans = [(max(begin, start), min(last, end)) for begin, last in open_days(year)]
    return [(begin, last) for begin, last in spans if begin <= last]


class PlanDayForm(DayForm):
    """``shown_on`` is the date for which the submitted page listed its rows."""

    def __init__(self, data: Any, *, plan: ActionPlan) -> None:
        self.plan = plan
        self.spans = open_spans(plan)
        latest = self.spans[-1][1] if self.spans else default_day(plan.year)
        super().__init__(data if "as_of" in data else None)
        try:
            shown_on = dt.date.fromisoformat(data.get("shown_on", ""))
        except ValueError:
            shown_on = latest
        self.shown_on = max(plan.year.start, min(shown_on, default_day(plan.year)))

    def clean_as_of(self) -> dt.date:
        day: dt.date = self.cleaned_data["as_of"]
        if any(first <= day <= last for first, last in self.spans):
            return day
        year = self.plan.year
        raise ValidationError(day_refusal(year, day, open_days(year)) or _("The plan is not in progress on this date."))

    @property
    def day(self) -> dt.date:
        return self.cleaned_data["as_of"] if self.is_valid() else self.shown_on


@for_who_may("actionplans.record_progress")
def record_plan_progress(request: HttpRequest, object_id: int) -> HttpResponse:
    """Each complete row is recorded; the others come back with what was typed, chosen files included."""
    plan = get_object_or_404(ActionPlan.objects.visible_to(request.user).select_related("year"), pk=object_id)
    dates = PlanDayForm(request.POST or request.GET, plan=plan)
    sheet = Sheet(plan.year, dates.day, user=request.user)
    if request.method != "POST":
        return show(request, dates, sheet, Submission())
    if has_rows_outside(request, sheet):
        sheet = Sheet(plan.year, dates.shown_on, user=request.user)
        reason = _("The activity is not in the version of the plan approved for this date.")
        if not dates.is_bound or has_rows_outside(request, sheet):
            return closed_form(
                request,
                _("The plan has changed since you opened this page, so nothing was recorded."),
                back=request.path,
            )
        dates.add_error("as_of", reason)
    sent = read_submission(request, plan, sheet)
    entered = {form.line.pk for form in sent.activities}
    act = request.POST.get("act", "" if {"take", "pass"} & set(request.POST) else "save")
    if dates.is_valid() and act in ("save", "next"):
        save(request, sent, sheet)
    elif "pass" in request.POST:
        sent.answers = answer(request, sent.answers)
    if dates.errors or not sent.is_empty:
        return show(request, dates, carry_over(sent.activities, sheet), sent)
    ask_for_missing(request, plan, sheet, entered)
    if act == "next" and (following := next_to_report(plan, sheet)):
        return redirect(following.url)
    is_open = any(first <= sheet.as_of <= last for first, last in dates.spans)
    query = f"?as_of={format_day(sheet.as_of, 'iso')}" if is_open else ""
    return redirect(reverse(URL, args=[plan.pk]) + query)


def ask_for_missing(request: HttpRequest, plan: ActionPlan, sheet: Sheet, entered: set[int]) -> None:
    """After a report on some of the plan's activities, name the started ones that it leaves out."""
    missing = [line for line in sheet.lines() if line.plan == plan and line.needs_value and line.pk not in entered]
    if entered and missing:
        text = _(
            'Not yet reported for this month: {activities}. <a href="{url}">Report on them now</a>. '
            "The public status says how many activities are left out."
        )
        titles = format_html_join(_(", "), "<bdi>{}</bdi>", ((line.title,) for line in missing))
        url = f"{request.path}?as_of={format_day(sheet.as_of, 'iso')}#a{missing[0].pk}"
        messages.warning(request, format_html(text, activities=titles, url=url))


def has_rows_outside(request: HttpRequest, sheet: Sheet) -> bool:
    """Whether something was entered for an activity that takes no report on the sheet's day."""
    names = [*(name for name, value in request.POST.items() if str(value).strip()), *request.FILES]
    filled = {found[1] for name in names if (found := ACTIVITY_FIELD.fullmatch(name))}
    return bool(filled - {str(line.pk) for line in sheet.lines()})


def read_submission(request: HttpRequest, plan: ActionPlan, sheet: Sheet) -> Submission:
    data = with_taken(request, sheet.sent)
    sent = Submission(activities=filled_forms(request, data, sheet), answers=answer_forms(data, sheet.sent))
    for line in indicator_lines([plan], sheet.as_of, sheet.sent) if request.user.has_perm(MAY_READ) else ():
        form = ReadingRowForm(data, line=line)
        uploads = request.FILES.getlist(form.add_prefix("evidence"))
        if form.is_filled(uploads):
            keep_files(form, uploads, by=request.user)
            sent.readings.append(form)
    return sent


def save(request: HttpRequest, sent: Submission, sheet: Sheet) -> None:
    facts: dict[str, Any] = {"as_of": sheet.as_of, "key": request.POST.get("key", ""), "by": request.user}
    was_empty = sent.is_empty
    sent.is_checked = True
    sent.answers = answer(request, sent.answers)
    sent.saved, sent.activities = record(sent.activities, year=sheet.year, **facts)
    for form in sent.readings:
        with refusal_in(form, at_fields=True):
            if form.is_valid():
                form.save(**facts)
                sent.saved.append(form)
    sent.readings = [form for form in sent.readings if form.errors]
    if sent.saved or was_empty:
        tell(request, sent.saved, sheet.as_of)


def neighbours(plan: ActionPlan, sheet: Sheet, *, keeps_date: bool) -> dict[str, Any]:
    """The year's plans for the plan menu, and the nearest ones on either side that are not stopped."""
    lines = {block.plan: block.lines for block in sheet.blocks if not block.is_stopped}
    plans = sorted({*lines, *sheet.later, plan}, key=lambda one: one.number)
    place = plans.index(plan)
    query = f"?as_of={format_day(sheet.as_of, 'iso')}" if keeps_date else ""
    urls = [reverse(URL, args=[one.pk]) + (query if one in lines else "") for one in plans]
    return {
        "plans": [(one, status_of(lines.get(one, [])), url) for one, url in zip(plans, urls, strict=True)],
        "previous_url": urls[place - 1],
        "next_url": urls[(place + 1) % len(urls)],
        "previous": plans[place - 1] if place else None,
        "next": plans[place + 1] if place + 1 < len(plans) else None,
    }


def status_of(lines: list[Line]) -> str:
    if any(line.returned for line in lines):
        return _("Returned by the supervisor")
    return _("Reported this month") if any(line.has_entry_this_month for line in lines) else ""


def reading_forms(plan: ActionPlan, sheet: Sheet, sent: Submission) -> list[ReadingRowForm]:
    """A removed indicator, or one of a closed year, is listed only to correct a returned reading."""
    typed = {form.line.indicator: form for form in sent.readings}
    forms = []
    for line in indicator_lines([plan], sheet.as_of, sheet.sent):
        if line.indicator in typed or line.returned or not (line.indicator.is_removed or sheet.is_closed):
            form = typed.get(line.indicator) or ReadingRowForm(line=line)
            form.line = line
            forms.append(form)
    return forms


def attach_forms(lines: list[Line], sheet: Sheet, sent: Submission) -> None:
    """Give each activity and each report from a lead institution its submitted form, or else a blank one."""
    for line in lines:
        line.form = line.form or RowForm(line=line)
    answers = {form.report.pk: form for form in sent.answers}
    for report in sheet.sent:
        report.form = answers.get(report.pk) or AnswerForm(report=report)


def prepare_row_forms(lines: list[Line], readings: list[ReadingRowForm], sent: Submission) -> RowForms:
    """Return the forms of activities and indicators, each with the files that were already uploaded for it."""
    forms: list[Any] = [*(line.form for line in lines), *readings]
    for form in forms:
        form.is_checked = sent.is_checked
        form.attached = [(kept_token(file), file) for file in form.kept]
    return forms


def find_reports_without_row(dates: PlanDayForm, sheet: Sheet, rows: RowForms) -> list[LeadReport]:
    """Return the lead institution's unanswered reports on the plan that have no open row on this date."""
    reports = [report for report in sheet.sent if report.subject.plan_id == dates.plan.pk]
    if not dates.spans:
        return reports
    in_rows = [report for form in rows for report in form.line.sent]
    return [report for report in reports if report not in in_rows]


def get_activities_context(lines: list[Line], sheet: Sheet) -> dict[str, Any]:
    finished = [line for line in lines if line.is_finished and not line.is_tried]
    unreported = [line for line in lines if line.needs_value]
    return {
        "open_lines": [line for line in lines if line not in finished],
        "finished": finished,
        "due": [] if sheet.is_closed else unreported,
        "offers_unchanged": all(line.entry for line in unreported),
    }


def summarise_progress(plan: ActionPlan, sheet: Sheet) -> dict[str, Any] | None:
    """Return the plan's headline and status, or None if it is not in force on the sheet's day."""
    for block in sheet.blocks:
        if block.plan == plan:
            return progress_summary(block.progress)
    return None


def show(request: HttpRequest, dates: PlanDayForm, sheet: Sheet, sent: Submission) -> HttpResponse:
    plan = dates.plan
    lines = [line for line in sheet.lines() if line.plan == plan]
    readings = reading_forms(plan, sheet, sent) if request.user.has_perm(MAY_READ) else []
    attach_forms(lines, sheet, sent)
    rows = prepare_row_forms(lines, readings, sent)
    has_open_rows = bool(rows and dates.spans)
    has_unsaved_rows = bool(sent.activities or sent.readings)
    date_form = dates if dates.errors else DayForm(initial={"as_of": sheet.as_of})
    failed = sent.get_failed_rows()
    context = {
        "title": _("Record progress: %(plan)s") % {"plan": in_language(plan.title, plan.title_en)},
        "plan": plan,
        "sheet": sheet,
        "dates": dates,
        "date_field": date_form["as_of"],
        "has_form": has_open_rows or has_unsaved_rows,
        "other_reports": find_reports_without_row(dates, sheet, rows),
        "dismissed": dismissed_for(plan),
        "is_unsent": not sent.is_empty,
        "progress": summarise_progress(plan, sheet),
        **get_activities_context(lines, sheet),
        "readings": readings,
        "failed": failed,
        "key": uuid.uuid4().hex,
        "pager": neighbours(plan, sheet, keeps_date=dates.is_valid()),
        "following": next_to_report(plan, sheet),
    }
    has_errors = bool(failed or dates.errors)
    status = REFUSED if request.POST and has_errors else 200
    return render(request, "actionplans/plan_progress.html", admin.site.each_context(request) | context, status=status)
