"""Views for importing plans and downloading the template."""

from django.contrib.auth.decorators import permission_required
from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from actionplans.domain.taking_along import plans_of
from actionplans.importing.blank import plans_file
from actionplans.importing.drafting import plans_importer
from actionplans.models import ActionPlan
from core.admin.pages import for_who_may
from council.models import ProgramYear
from persian.jalali import asked_year
from spreadsheets.importing.blank_file import sent_file
from spreadsheets.importing.wizard import import_steps


@for_who_may("actionplans.add_actionplan")
def plans_import(request: HttpRequest, year: int) -> HttpResponse:
    """Import plans with their activities, indicators and budgets as drafts of the year."""
    of_year = get_object_or_404(ProgramYear, year=year)
    return import_steps(
        request,
        plans_importer(of_year, signed_in_user(request)),
        done=lambda _checked: reverse("admin:actionplans_year", args=[year]),
        template="admin/actionplans/import_plans.html",
        title=_("Import plans"),
        year=of_year,
        filled=ProgramYear.objects.filter(plans__isnull=False).distinct(),
        opts=ActionPlan._meta,
    )


@require_safe
@permission_required("actionplans.add_actionplan", raise_exception=True)
def plans_blank(request: HttpRequest) -> FileResponse:
    """The file to fill in: empty, or with the plans of the ``year`` that is asked for."""
    asked = asked_year(request.GET.get("year"))
    year = get_object_or_404(ProgramYear, year=asked) if asked else None
    return sent_file(plans_file(list(plans_of(year)) if year else []), f"plans-{year.year}" if year else "plans")
