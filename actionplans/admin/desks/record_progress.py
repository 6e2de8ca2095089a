"""“Record progress”: one table for the month of all plans, or of one."""

import datetime as dt
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import user_passes_test
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.html import format_html, format_html_join

from accounts.admin.replaced_forms import lead_to
from actionplans.admin.desks.progress import chosen_year
from actionplans.admin.desks.progress_dates import (
    STARTED,
    TableDateForm,
    find_open_spans,
    has_started,
    list_months,
    read_asked_day,
)
from actionplans.admin.desks.progress_groups import is_in_spans
from actionplans.admin.desks.progress_saving import record_rows
from actionplans.admin.desks.progress_submission import Submission, find_filled, read_submission
from actionplans.admin.desks.progress_table import Group, Table
from actionplans.admin.desks.sent import AnswerForm, answer, dismissed_for
from actionplans.admin.desks.sheet import Sheet, open_days
from actionplans.admin.detail.selectors import progress_summary
from actionplans.domain.progress.figures import default_day
from actionplans.forms.desks.attachments import kept_token
from actionplans.forms.desks.forms import DayForm
from actionplans.models import ActionPlan, LeadReport, ProgressEntry
from actionplans.services.months import may_unlock
from core.admin.pages import REFUSED, for_who_may, framed, read_or_write
from core.governance import gettext as _
from core.governance import ngettext
from core.sample_marks import sample_context
from council.models import ProgramYear
from filing.idempotency import new_key
from filing.uploads import room_for_files
from persian.digits import sent_number
from persian.jalali import format_day, to_jalali
from persian.numbers import number
from persian.pairs import in_language

TEMPLATE = "actionplans/progress/page.html"
MAY_RECORD = "actionplans.record_progress"
PERMISSIONS = (MAY_RECORD, "actionplans.lock_month", "actionplans.unlock_month")
Context = dict[str, Any]
frame = framed(ProgressEntry)


@user_passes_test
def may_open(user: Any) -> bool:
    """The month's page is also for those who only close or reopen months."""
    if not any(map(user.has_perm, PERMISSIONS)):
        raise PermissionDenied
    return True


@read_or_write
@may_open
def record_month(request: HttpRequest) -> HttpResponse:
    if request.method == "POST" and not request.user.has_perm(MAY_RECORD):
        raise PermissionDenied
    years = list(ProgramYear.objects.in_turn())
    year = chosen_year(request, default=lambda: next(iter(years), None))
    others = sorted((one for one in years if one.state in STARTED and one != year), key=lambda one: -one.year)
    context = frame(request, title=_("Record progress"), year=year, other_years=others)
    if year is None or not has_started(year):
        return lead_to(request, request.path) if request.POST else render(request, TEMPLATE, context)
    months = list_months(year)
    spans = open_days(year, locked={one.number for one in months if one.lock})
    day, refusal = read_asked_day(request, year, spans)
    dates = TableDateForm(request.POST, year=year, spans=spans, usual=day)
    context |= {"refusal": refusal, "months": months}
    return handle_table(request, dates, None, context)


@for_who_may(MAY_RECORD)
def record_plan(request: HttpRequest, object_id: int) -> HttpResponse:
    plan = get_object_or_404(ActionPlan.objects.visible_to(request.user).select_related("year"), pk=object_id)
    spans = find_open_spans(plan)
    latest = spans[-1][1] if spans else default_day(plan.year)
    dates = TableDateForm(request.POST or request.GET, year=plan.year, spans=spans, usual=latest)
    title = _("Record progress: %(plan)s") % {"plan": in_language(plan.title, plan.title_en)}
    context = frame(request, title=title, plan=plan, year=plan.year, dismissed=dismissed_for(plan))
    return handle_table(request, dates, plan, context)


def handle_table(request: HttpRequest, dates: TableDateForm, plan: ActionPlan | None, context: Context) -> HttpResponse:
    """Whatever is not recorded comes back as it was typed, chosen files included."""

    def read_table(day: dt.date) -> Table:
        return Table(Sheet(dates.year, day, user=request.user), dates.spans, plan)

    table = read_table(dates.day)
    if request.method != "POST":
        return show_table(request, dates, table, Submission(), context)
    outside = find_filled(request.POST, request.FILES) - table.lines.keys()
    if outside and dates.day != dates.shown_on:
        shown = read_table(dates.shown_on)
        if refuse_date(dates, [line for prefix, line in shown.lines.items() if prefix in outside]):
            table = shown
    sent = read_submission(request, table)
    act = request.POST.get("act", "" if {"take", "pass"} & set(request.POST) else "save")
    if act == "save" and dates.is_valid():
        save(request, table, sent)
    elif "pass" in request.POST:
        sent.answers = answer(request, sent.answers)
    if sent.is_empty and not dates.errors:
        return redirect(build_url(request, table))
    if sent.saved or "pass" in request.POST:
        table = read_table(table.sheet.as_of)
    return show_table(request, dates, table, sent, context)


def refuse_date(dates: TableDateForm, lines: list[Any]) -> bool:
    """``lines``: the filled rows that their plans did not have on the date. Returns whether there are any."""
    if lines:
        names = [
            _("Plan %(number)s, “%(title)s”") % {"number": number(line.plan.number), "title": line.title}
            for line in lines
        ]
        text = _("These rows take no report on this date: %(rows)s. Choose another date, or empty them.")
        dates.add_error("as_of", text % {"rows": _("; ").join(names)})
    return bool(lines)


def save(request: HttpRequest, table: Table, sent: Submission) -> None:
    if sent.is_empty:
        messages.info(request, _("Nothing was entered, so nothing was recorded. An empty row means “no report”."))
        return
    sent.is_checked = True
    sent.saved = record_rows(sent.rows, table.sheet, key=request.POST.get("key", ""))
    sent.rows = [form for form in sent.rows if form not in sent.saved]
    if not any(form.has_mistake for form in sent.rows):
        sent.answers = answer(request, sent.answers)
    if sent.saved:
        text = ngettext(
            "%(rows)s row was recorded for %(day)s and is awaiting verification.",
            "%(rows)s rows were recorded for %(day)s and are awaiting verification.",
            len(sent.saved),
        )
        messages.success(request, text % {"rows": number(len(sent.saved)), "day": format_day(table.sheet.as_of)})
    if sent.is_empty:
        warn_of_missing(request, table, sent)


def warn_of_missing(request: HttpRequest, table: Table, sent: Submission) -> None:
    """After a report on some of a plan's activities, name the started ones that it leaves out."""
    saved = [form.line for form in sent.saved]
    missing = []
    for row in table.rows:
        if any(line in saved for line in row.lines):
            missing += [line for line in row.lines if line.needs_value and line not in saved]
    if missing:
        text = _(
            'Not yet reported for this month: {activities}. <a href="{url}">Report on them now</a>. '
            "The public status says how many activities are left out."
        )
        titles = format_html_join(_(", "), "<bdi>{}</bdi>", ((line.title,) for line in missing))
        url = f"{build_url(request, table)}#{missing[0].prefix}"
        messages.warning(request, format_html(text, activities=titles, url=url))


def build_url(request: HttpRequest, table: Table) -> str:
    """Return the URL of this page of the table, on its date."""
    query = request.GET.copy()
    query.pop("as_of", None)
    if table.plan is None:
        query["year"] = str(table.sheet.year.year)
    if table.plan is None or is_in_spans(table.sheet.as_of, table.spans):
        query["as_of"] = format_day(table.sheet.as_of, "iso")
    return f"{request.path}?{query.urlencode()}" if query else request.path


def prepare_lead_reports(table: Table, groups: list[Group], sent: Submission) -> list[LeadReport]:
    """Give each unanswered report its reply form, and return those of the page's plans that have no row."""
    answers = {form.report.pk: form for form in sent.answers}
    for report in table.sheet.sent:
        report.form = answers.get(report.pk) or AnswerForm(report=report)
    plans = {table.plan.pk} if table.plan else {group.row.plan.pk for group in groups}
    in_rows = [report for group in groups for form in group.forms for report in form.line.sent]
    return [report for report in table.sheet.sent if report.subject.plan_id in plans and report not in in_rows]


def show_table(
    request: HttpRequest, dates: TableDateForm, table: Table, sent: Submission, context: Context
) -> HttpResponse:
    sheet = table.sheet
    asked = request.GET.get("plan") if request.method == "GET" and table.plan is None else None
    requested = next((row for row in table.rows if str(row.plan.number) == asked), None)
    if requested and request.user.has_perm(MAY_RECORD):
        return redirect(requested.url)
    pages = table.paginate()
    page = pages[min(sent_number(request.GET.get("page", "")) or 1, len(pages)) - 1]
    groups = table.build_page(page, sent.rows)
    for form in sent.rows:
        form.is_checked = sent.is_checked
        form.attached = [(kept_token(file), file) for file in form.kept]
    other_reports = prepare_lead_reports(table, groups, sent)
    month = next((one for one in context.get("months", ()) if one.number == to_jalali(sheet.as_of)[1]), None)
    context |= {
        **sample_context(row.plan for row in table.rows),
        "table": table,
        "sheet": sheet,
        "groups": groups,
        "pages": pages,
        "current_page": page,
        "has_form": any(group.forms for group in groups),
        "other_reports": other_reports if request.user.has_perm(MAY_RECORD) else [],
        "progress": next((progress_summary(one.progress) for one in sheet.blocks if one.plan == table.plan), None),
        "month": month,
        "may_reopen": month and month.lock and may_unlock(request.user),
        "dates": dates,
        "date_field": (dates if dates.errors else DayForm(initial={"as_of": sheet.as_of}))["as_of"],
        "sent": sent,
        "failed": sent.failed,
        "action": build_url(request, table),
        "key": new_key(),
        "room": room_for_files(),
        "room_in_megabytes": room_for_files() // 2**20,
    }
    is_refused = request.method == "POST" and (sent.failed or sent.stranded or dates.errors)
    return render(request, TEMPLATE, context, status=REFUSED if is_refused else 200)
