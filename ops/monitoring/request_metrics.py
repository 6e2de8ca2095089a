"""Request metrics: middleware that counts today's server errors and slow pages across all processes.

A good page costs two clock reads; only one that failed or was slow writes, into a file that all processes share.
"""

import logging
import time
from collections.abc import Callable
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from core import static_copy
from ops.monitoring.shared_state import Note
from persian.jalali import today

logger = logging.getLogger(__name__)
SLOW = 2.0  # seconds until the answer begins
AWAY = 503  # database outage, monitored separately
ERRORS = "errors"
SLOW_PAGES = "slow"
MOST_NAMES = 100  # of pages that are named; the others count together
LATEST = 20  # timestamps retained to measure the rate
UNKNOWN = "–"  # an address that leads to no page
CUT_OFF = "cut off"  # by gunicorn, which does not say which page it was
NOTE = Note("pages", 32 * 1024)


class CountingMiddleware:
    """Must be outermost, so that other middleware is measured too."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if static_copy.current():  # no visitor waits for these, and a failure stops the copy
            return self.get_response(request)
        begun = time.monotonic()
        response = self.get_response(request)
        took = time.monotonic() - begun
        if response.status_code >= 500:
            count(ERRORS, page_of(request), took, is_fault=response.status_code != AWAY)
        elif took >= SLOW:
            count(SLOW_PAGES, page_of(request), took)
        return response


def page_of(request: HttpRequest) -> str:
    """The view name, which holds no personal data."""
    match = request.resolver_match
    return (match.view_name or UNKNOWN) if match else UNKNOWN


def count(kind: str, page: str, took: float, *, is_fault: bool = True) -> None:
    """Record a request. A failure to do so never affects the response."""
    try:
        with NOTE.change() as book:
            add(of_today(book)[kind], page, took, is_fault=is_fault)
    except OSError, ValueError:
        logger.warning("%s: a page could not be counted", kind)


def of_today(book: dict[str, Any]) -> dict[str, Any]:
    """Today's counters, reset at midnight in Tehran."""
    day = today().isoformat()
    if book.get("day") != day:
        latest = {kind: book.get(kind, {}).get("latest", []) for kind in (ERRORS, SLOW_PAGES)}
        book.clear()
        book |= {"day": day} | {kind: {"latest": latest[kind], "pages": {}} for kind in latest}
    return book


def add(tally: dict[str, Any], page: str, took: float, *, is_fault: bool) -> None:
    pages = tally["pages"]
    name = page if page in pages or len(pages) < MOST_NAMES else UNKNOWN
    times, longest = pages.get(name, (0, 0))
    pages[name] = [times + 1, max(longest, round(took, 1))]
    if is_fault:
        tally["latest"] = [*tally["latest"], int(timezone.now().timestamp())][-LATEST:]


def counted(kind: str) -> dict[str, Any]:
    """``pages``: ``{name: [times, longest in seconds]}`` of today; ``latest``: when the last ones came.

    Errors from a database outage count, but are not among the latest.
    """
    return dict(of_today(NOTE.read())[kind])
