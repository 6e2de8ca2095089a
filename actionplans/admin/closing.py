"""The page for closing a year: its open items, and which of them carry over."""

import datetime as dt
from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from django.contrib import admin, messages
from django.db import models
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.http import urlencode

from accounts.domain.current_user import signed_in_user
from actionplans import services
from actionplans.domain.leftovers import OpenInYear, default_after_year, open_in
from actionplans.domain.progress.figures import year_progress
from actionplans.domain.supervision import ever_had_supervisor
from actionplans.forms import funding_label
from actionplans.models import ActionPlan, Activity, Funding, Indicator, IndicatorReading, ProgressEntry
from actionplans.notifications.visits import visits_url
from actionplans.registries.measures import awaiting_totals
from core.admin.pages import for_who_may
from core.forms.errors import refusal_told
from core.governance import gettext as _
from council.models import ProgramYear
from persian.direction import isolate, join_path
from persian.jalali import format_day, today
from persian.numbers import rial
from post.outcome import if_sent

CLOSED = ProgramYear.State.CLOSED
GOES_ON = Activity.AfterYear.GOES_ON
ENDS = Activity.AfterYear.ENDS


@dataclass(frozen=True)
class Kind:
    """One kind of open item: what closing does to them, and a link to resolve each.

    ``is_expanded``: closing the year does something to them, so the reader must see them without a click.
    """

    title: str
    fate: str
    rows: list[tuple[str, str]] = field(default_factory=list)
    refuses: bool = False
    is_expanded: bool = False


@for_who_may("council.close_year")
def year_close(request: HttpRequest, year: int) -> HttpResponse:
    """GET lists open items. POST closes the year or, if it is closed, updates which activities carry over."""
    row = get_object_or_404(ProgramYear, year=year)
    if request.method != "POST":
        return page(request, row)
    ending = set(Activity.objects.filter(plan__year=row, pk__in=keys_of(request.POST.getlist("ends"))))
    if row.state == CLOSED and "seen" in request.POST:
        return settle(request, row, ending)
    with refusal_told(request):
        services.close_year(year=row, by=signed_in_user(request), seen=request.POST.get("seen"), ending=ending)
        messages.success(request, _("The year is closed."))
        if request.GET.get("from") == "reports":
            return redirect("admin:reports_overview")
        return redirect("admin:actionplans_year", year)
    return page(request, row, ending)


def keys_of(values: Iterable[str]) -> list[int]:
    return [int(value) for value in values if value.isascii() and value.isdecimal() and len(value) < 19]


def settle(request: HttpRequest, year: ProgramYear, ending: set[Activity]) -> HttpResponse:
    """Save whether each unfinished activity of a closed year ends or carries over."""
    for activity in left_behind(year):
        with refusal_told(request):
            services.decide_leftover(
                activity=activity, after=ENDS if activity in ending else GOES_ON, by=signed_in_user(request)
            )
    messages.success(request, _("Saved."))
    return redirect("admin:actionplans_year_close", year.year)


def left_behind(year: ProgramYear) -> models.QuerySet[Activity]:
    """Unfinished activities that no later year continues."""
    rows = Activity.objects.filter(plan__year=year, continued_by=None).exclude(after_year="")
    return rows.with_standing(as_of=year.end).select_related("plan__year").order_by("plan__number", "number")


def taken_along(year: ProgramYear) -> models.QuerySet[Activity]:
    """Later years' activities that continue this year's."""
    rows = Activity.objects.filter(continues__plan__year=year).select_related("plan__year", "continues__plan")
    return rows.order_by("continues__plan__number", "continues__number", "pk")


def kind_of_taken(rows: Iterable[Activity]) -> Kind:
    return Kind(
        _("Unfinished activities continuing in a later year"),
        _("They have been copied to a plan in that year, so no further action is needed."),
        [
            (
                _("%(activity)s, in %(year)s")
                % {"activity": join_path(row.continues.plan, row.continues), "year": row.plan.year},
                reverse("admin:actionplans_actionplan_change", args=[row.plan_id]),
            )
            for row in rows
        ],
    )


def without_final_report(year: ProgramYear, request: HttpRequest) -> Kind:
    """The plans that a closed year labels “No verified final report”, each with its last verified date."""
    plans = year_progress(year, user=request.user, day=year.end).plans if today() >= year.end else []
    rows = []
    for row in plans:
        if row.figures and row.figures.lacks_final_report:
            day = row.figures.verified_up_to
            text = _("%(plan)s: last verified for %(day)s") if day else _("%(plan)s: nothing verified")
            url = reverse("admin:actionplans_actionplan_progress", args=[row.plan.pk])
            rows.append((text % {"plan": isolate(row.plan), "day": day and format_day(day)}, url))
    return Kind(
        _("Plans without a verified final report"),
        _(
            "In a closed year, the public page says that their result is not verified. Final reports can be recorded "
            "only while the year is open; the supervisor can verify them later."
        ),
        rows,
        is_expanded=True,
    )


def page(request: HttpRequest, year: ProgramYear, ending: Iterable[Activity] = ()) -> HttpResponse:
    """``ending``: the ticked activities, when the form is shown again."""
    found = open_in(year)
    is_closed = year.state == CLOSED
    visits = visits_url(year, request.user.has_perm("actionplans.record_visit"))
    taken = [] if is_closed else list(taken_along(year))
    gone = {row.continues_id for row in taken}
    unfinished = list(left_behind(year)) if is_closed else [row for row in found.unfinished if row.pk not in gone]
    default = default_after_year(year)
    context = admin.site.each_context(request) | {
        "opts": ActionPlan._meta,
        "title": _("Close the year"),
        "year": year,
        "is_closed": is_closed,
        "may_close": year.state == ProgramYear.State.RUNNING and today() >= year.end and not found.proposed,
        "is_early": year.state == ProgramYear.State.RUNNING and today() < year.end,
        "kinds": [
            kind
            for kind in (without_final_report(year, request), *kinds_of(found, visits), kind_of_taken(taken))
            if kind.rows
        ],
        "awaiting_totals": [] if is_closed else awaiting_totals(year),
        "is_last": default == ENDS,
        "unfinished": [
            (row, row in ending if request.method == "POST" else (row.after_year or default) == ENDS)
            for row in unfinished
        ],
        "seen": found.version,
    }
    return render(request, "admin/actionplans/close.html", context)


def kinds_of(found: OpenInYear, visits: str) -> list[Kind]:
    """Open items other than unfinished activities, blocking ones first.

    ``visits``: where this reader records or reads the supervisor's visits.
    """
    if not ever_had_supervisor():  # nobody's queue holds the reports, and nobody owes a visit
        found = replace(found, entries=[], readings=[], visits=[])
    return [*proposals_and_reports(found), *money_meetings_and_visits(found, visits)]


def proposals_and_reports(found: OpenInYear) -> list[Kind]:
    return [
        Kind(
            _("Proposals before the council"),
            _(
                "These prevent the year from being closed, because no decisions can be recorded in a closed year. "
                "Record the council’s decisions, or withdraw the proposals."
            ),
            [(isolate(row.text[:120]), board_url(row.agenda_item.meeting_id)) for row in found.proposed],
            refuses=True,
            is_expanded=True,
        ),
        Kind(
            _("Reports awaiting verification"),
            _(
                "They stay in the supervisor’s queue until they are verified or returned. The year’s figures are then "
                "updated."
            ),
            [(report_words(row.activity, row.as_of), report_url(row)) for row in found.entries]
            + [(report_words(row.indicator, row.as_of), report_url(row)) for row in found.readings],
        ),
        Kind(
            _("Returned reports"),
            _("They stay on the “Record progress” page, where you can still record a corrected report."),
            [(join_path(row.plan, row), progress_url(row)) for row in found.returned],
        ),
        Kind(
            _("Unanswered reports from lead institutions"),
            if_sent(
                _(
                    "Closing the year dismisses these reports and notifies their senders. To use them, accept them on "
                    "the “Record progress” page first."
                ),
                _("Closing the year dismisses these reports. To use them, accept them first."),
            ),
            [
                (join_path(row.institution, row.subject.plan, row.subject), progress_url(row.subject, show="sent"))
                for row in found.sent
            ],
            is_expanded=True,
        ),
    ]


def money_meetings_and_visits(found: OpenInYear, visits: str) -> list[Kind]:
    money = reverse("admin:actionplans_funding_changelist")
    return [
        Kind(
            _("Approved amounts not yet paid"),
            _(
                "They can still be paid. They stay on the dashboard until they are paid or someone records why "
                "payments have stopped."
            ),
            [
                (
                    f"{funding_label(row)} ({_('remaining: %(sum)s') % {'sum': rial(row.approved - row.paid)}})",
                    payments_url(row),
                )
                for row in found.unpaid
            ],
        ),
        Kind(
            _("Budget lines not approved by a decision"),
            _("They lapse when the year closes. If they are still needed, enter them again for a later plan."),
            [(funding_label(row), f"{money}{row.pk}/change/") for row in found.pledged],
            is_expanded=True,
        ),
        Kind(
            _("Meetings without published minutes"),
            _("They stay on the council’s to-do list until their minutes are published."),
            [(str(row), board_url(row.pk)) for row in found.meetings],
        ),
        Kind(
            _("Supervision visits due"),
            _(
                "They lapse when the year closes. Record any completed visits first, as they cannot be recorded "
                "afterwards."
            ),
            [(_("due on %(day)s") % {"day": format_day(day)}, visits) for day in found.visits],
            is_expanded=True,
        ),
    ]


def report_words(subject: Activity | Indicator, day: dt.date) -> str:
    return _("%(subject)s, report of %(day)s") % {"subject": join_path(subject.plan, subject), "day": format_day(day)}


def board_url(meeting: int) -> str:
    return reverse("admin:council_meeting_board", args=[meeting])


def report_url(row: ProgressEntry | IndicatorReading) -> str:
    """An admin URL of the report that all staff may open."""
    if isinstance(row, ProgressEntry):
        return reverse("admin:actionplans_activity_progress", args=[row.activity_id])
    return reverse("admin:actionplans_indicatorreading_change", args=[row.pk])


def progress_url(activity: Activity | Indicator, **query: str) -> str:
    return f"{reverse('admin:actionplans_progress_desk')}?{urlencode({'year': activity.plan.year.year} | query)}"


def payments_url(funding: Funding) -> str:
    return reverse("admin:actionplans_funding_payments", args=[funding.pk])
