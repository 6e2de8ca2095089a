"""Warm-up before gunicorn forks, so that workers start fast and share memory.

Rendering the heaviest pages once loads URL patterns, templates and the year's figures; ``gc.freeze()`` then keeps the
garbage collector from touching, and so copying, that memory.
"""

import gc
import io
import logging
from urllib.parse import urlsplit

from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.core.handlers.wsgi import WSGIRequest
from django.db import DatabaseError, connections
from django.urls import resolve, reverse
from django.utils.translation import override

from core import maintenance
from council.models import ProgramYear

logger = logging.getLogger(__name__)


def prepare() -> None:
    """Render the heaviest pages, then freeze the heap so that forked workers share it."""
    if not maintenance.is_resting():
        with override(settings.LANGUAGE_CODE):
            for path in heaviest_pages():
                draw(path)
        for language, _name in settings.LANGUAGES:
            with override(language):
                draw(reverse("reports:home"))
    hang_up()
    set_apart()


def set_apart() -> None:
    """Exclude everything loaded so far from garbage collection."""
    gc.collect()
    gc.freeze()
    gc.collect()  # resets the full-collection threshold (25% growth) to count only unfrozen objects


def hang_up() -> None:
    """Close database connections, which must not be shared across a fork."""
    for connection in connections.all(initialized_only=True):
        connection.close()
        getattr(connection, "close_pool", connection.close)()


def heaviest_pages() -> list[str]:
    paths = [
        reverse(name)
        for name in ("reports:home", "members:firm_list", "council:decision_list", "trainings:course_list")
    ]
    try:
        year = ProgramYear.objects.visible_to(AnonymousUser()).current()
        plan = year and year.plans.filter(approved_by__isnull=False).first()
    except DatabaseError:
        return []  # start even if the database is down or not migrated
    if year:
        paths += [reverse(name, args=[year.year]) for name in ("reports:year_detail", "reports:year_plans")]
    if plan:
        paths.append(reverse("reports:plan_detail", args=[year.year, plan.number]))
    return paths


def draw(path: str) -> None:
    """Render a page as an anonymous user."""
    host = urlsplit(settings.SITE_URL).netloc
    request = WSGIRequest({"REQUEST_METHOD": "GET", "HTTP_HOST": host, "PATH_INFO": path, "wsgi.input": io.BytesIO()})
    request.user = AnonymousUser()
    try:
        view, arguments, named = resolve(path)
        view(request, *arguments, **named)
    except Exception:  # one failing page must not prevent startup
        logger.exception(("%s could not be rendered during warm-up"), path)
