"""For machines: is the process alive, is the database there, what may robots read, whom to tell about a hole."""

from collections.abc import Callable
from datetime import timedelta

from django.conf import settings
from django.db import DatabaseError
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import resolve, reverse
from django.utils import timezone
from django.utils.translation import override
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.http import require_safe

from core import maintenance
from core.db.failover import is_reading_only
from ops.disk_space import is_database_disk_full
from post.tasks.heartbeat import last_sign

SECURITY_TXT_DAYS = 180
ASKED_BY_MACHINES = {"/healthz", "/readyz", "/metrics"}


class HealthMiddleware:
    """Answer whoever watches the machine before anything looks at the host name.

    They call by an address such as 127.0.0.1, which stands in no ALLOWED_HOSTS of a real site. Their answers repeat
    nothing of the request; every other page goes on to the check of the host. Nor do they wait while the database is
    away: the first asks nothing, and by the others machines learn that it is back.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if request.path_info not in ASKED_BY_MACHINES:
            return self.get_response(request)
        view, arguments, named = resolve(request.path_info)
        return view(request, *arguments, **named)


@require_safe
@never_cache
def healthz(request):
    """The process answers. The database is not asked: a restart would not bring it back."""
    return JsonResponse({"status": "ok"})


@require_safe
@never_cache
def readyz(request):
    """One query: 503 while the database cannot be reached or is upgraded, so that a proxy sends visitors elsewhere.

    The worker's last sign of life stands beside it, for who watches the machine; pages are served without it too.
    """
    if maintenance.is_resting():
        return JsonResponse({"status": "upgrading"}, status=503)
    try:
        sign = last_sign()
    except DatabaseError:
        return JsonResponse({"status": "unavailable", "database": "unreachable"}, status=503)
    if is_database_disk_full():
        return JsonResponse({"status": "unavailable", "database": "disk full"}, status=503)
    worker = {"worker": "silent" if sign is None or sign.is_silent else "ok", "worker_seen_at": sign and sign.at}
    return JsonResponse({"status": "ok", "database": "read-only" if is_reading_only() else "ok"} | worker)


@require_safe
@cache_control(public=True, max_age=86400)
def robots_txt(request):
    with override("fa"):
        desk = reverse("admin:index")
    lines = ["User-agent: *", f"Disallow: {desk}", f"Disallow: /en{desk}", f"Sitemap: {settings.SITE_URL}/sitemap.xml"]
    return HttpResponse("\n".join(lines) + "\n", content_type="text/plain; charset=utf-8")


@require_safe
@cache_control(public=True, max_age=86400)
def security_txt(request):
    """RFC 9116. The day it expires moves on with each answer, so that it never lapses while the site lives."""
    expires = (timezone.now() + timedelta(days=SECURITY_TXT_DAYS)).replace(microsecond=0)
    lines = [
        f"Contact: {settings.SECURITY_CONTACT}",
        f"Expires: {expires.isoformat()}",
        "Preferred-Languages: fa, en",
        f"Canonical: {settings.SITE_URL}/.well-known/security.txt",
    ]
    return HttpResponse("\n".join(lines) + "\n", content_type="text/plain; charset=utf-8")
