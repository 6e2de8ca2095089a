"""The Reports screen: each year's status report, annual report and price index, and the closing report."""

from typing import Any

from django.contrib import admin
from django.db.models import Exists, OuterRef, Prefetch
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from core.sample_marks import sample_context
from council.models import ProgramYear
from editions.admin.period_form import PeriodForm
from editions.admin.year_rows import YearRow
from editions.domain.closing.document import programme_reports
from editions.domain.closing.period import covered_years
from editions.hooks.kinds import years_to_publish, years_without_edition
from editions.models import ClosingReport, ClosingVersion, YearEdition
from editions.models.edition import MAY_SEE
from persian.digits import localised
from persian.jalali import today

QUEUES = {"1": years_without_edition, "publish": years_to_publish}


@require_safe
def reports_overview(request: HttpRequest) -> HttpResponse:
    """Open to all staff, like the status report. ``?waits=`` narrows it to a queue of the dashboard."""
    user = signed_in_user(request)
    queue = QUEUES.get(request.GET.get("waits", "")) if user.has_perm(MAY_SEE) else None
    editions = YearEdition.objects.visible_to(user).defer("document").order_by("-number")
    editions = editions.select_related("taken_back", "decision__agenda_item__meeting")
    years = queue() if queue else ProgramYear.objects.all()
    years = years.select_related("price_index").prefetch_related(Prefetch("editions", editions)).order_by("-year")
    years = years.annotate(is_summed_up=Exists(programme_reports().filter(year=OuterRef("pk"))))
    rows = [row for row in (YearRow(year, user) for year in years) if row.is_listed]
    offers_periods = queue is None and any(row.has_status_report for row in rows)
    context = {
        "title": _("Reports"),
        "rows": rows,
        "main_row": next((row for row in reversed(rows) if row.is_unfinished), None),
        "today": today(),
        "is_narrowed": queue is not None,
        "period_form": PeriodForm(years=years) if offers_periods else None,
        "has_summary": queue is None and any(year.start <= today() for year in years),
        "closing": None if queue else closing_summary(user, sorted(year.year for year in years if year.is_summed_up)),
        **sample_context(row.edition for row in rows if row.edition),
    }
    return render(request, "admin/editions/overview.html", admin.site.each_context(request) | context)


def closing_summary(user: User, years: list[int]) -> dict[str, Any] | None:
    """None while there are no ``years`` to sum up and nothing is written, or nothing that this user may read."""
    report = ClosingReport.objects.visible_to(user).first()
    if report is None and not user.has_perm("editions.view_closingreport"):
        return None
    if report is None and not years:
        return None
    is_published = report is not None and report.is_published
    version = ClosingVersion.objects.first() if is_published else None
    if version:
        years = covered_years(version)
    names = [localised(year) for year in years]
    span = _("%(first)s–%(last)s") % {"first": names[0], "last": names[-1]} if len(names) > 1 else "".join(names)
    return {"report": report, "is_published": is_published, "version": version, "years": span}
