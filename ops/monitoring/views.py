"""The admin status page and the Prometheus ``/metrics`` endpoint."""

from typing import Any

from django.conf import settings
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import path
from django.utils import translation
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from core.admin.pages import frame
from ops.monitoring import request_metrics
from ops.monitoring.backup_key import check_paper
from ops.monitoring.date_question import confirm_date
from ops.monitoring.health_checks import lacks_monitor, read_all
from ops.monitoring.readings import MAY_LOOK, Reading

MOST_PAGES = 10


@require_safe
@never_cache
def watch(request: HttpRequest) -> HttpResponse:
    """The system status page: all checks with advice, and today's failed or slow pages."""
    if not request.user.has_perm(MAY_LOOK):
        raise PermissionDenied
    readings = read_all()
    context = frame(request) | {
        "title": _("System status"),
        "wrong": [reading for reading in readings if reading.is_wrong],
        "well": [reading for reading in readings if reading.is_known and not reading.is_wrong],
        "unknown": [reading for reading in readings if not reading.is_known and not reading.is_wrong],
        "lacks_monitor": lacks_monitor(),
        "failed": worst(request_metrics.ERRORS),
        "slow": worst(request_metrics.SLOW_PAGES),
    }
    return render(request, "admin/watch.html", context)


def worst(kind: str) -> list[tuple[str, int, float]]:
    """Names of pages with how often and the longest time, the most frequent first."""
    pages = [(name, times, longest) for name, (times, longest) in request_metrics.counted(kind)["pages"].items()]
    return sorted(pages, key=lambda page: (-page[1], page[0]))[:MOST_PAGES]


@never_cache
def metrics(request: HttpRequest) -> HttpResponse:
    """Prometheus metrics. Answers 404 without the token, to hide the endpoint."""
    shown = request.headers.get("Authorization", "").removeprefix("Bearer ")
    is_read = request.method in {"GET", "HEAD"}
    if not is_read or not settings.METRICS_TOKEN or not constant_time_compare(shown, settings.METRICS_TOKEN):
        raise Http404
    with translation.override("en"):
        text = "".join(as_text(read_all()))
    return HttpResponse(text, content_type="text/plain; version=0.0.4; charset=utf-8")


def as_text(readings: list[Reading]) -> list[str]:
    """Format readings as Prometheus text, grouped by metric."""
    families: dict[str, list[str]] = {}
    families["wrong"] = [("# HELP portal_wrong Whether the measure triggers an alert\n"), "# TYPE portal_wrong gauge\n"]
    families["wrong"] += [f'portal_wrong{{measure="{reading.name}"}} {int(reading.is_wrong)}\n' for reading in readings]
    for reading in readings:
        for name, value in reading.figures.items():
            family = name.partition("{")[0]
            head = [f"# HELP portal_{family} {reading.title}\n", f"# TYPE portal_{family} gauge\n"]
            families.setdefault(family, head).append(f"portal_{name} {value}\n")
    return [line for lines in families.values() for line in lines]


def watch_urls(site: Any) -> list[Any]:
    """URLs under ``/admin/``, protected by the admin's sign-in."""
    return [
        path("watch/", site.admin_view(watch), name="watch"),
        path("watch/date/", site.admin_view(confirm_date), name="confirm_date"),
        path("watch/key/", site.admin_view(check_paper), name="check_backup_key"),
    ]
