"""The page from which staff download each year's status report."""

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from council.models import ProgramYear


@require_safe
def status_report(request: HttpRequest) -> HttpResponse:
    years = ProgramYear.objects.filter(state__in=[ProgramYear.State.RUNNING, ProgramYear.State.CLOSED])
    context = {"title": pgettext("menu", "Status report"), "years": years.order_by("-year")}
    return render(request, "admin/status_report.html", admin.site.each_context(request) | context)
