"""Sliding sessions, which expire eight hours after the last request."""

import datetime as dt
from collections.abc import Callable

from django.contrib.auth import SESSION_KEY
from django.contrib.sessions.backends.db import SessionStore as DatabaseStore
from django.contrib.sessions.models import Session
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from accounts.services.last_visit import record_visit
from core.db.failover import is_reading_only

READING = {"GET", "HEAD"}
RENEWED_EVERY = dt.timedelta(minutes=10)  # so that hardly any page view writes


class SessionStore(DatabaseStore):
    """Also exposes the loaded session's expiry as ``ends_at``."""

    ends_at: dt.datetime | None = None

    def _get_session_from_db(self) -> Session | None:
        row = super()._get_session_from_db()  # type: ignore[misc]  # not in the stubs
        self.ends_at = row.expire_date if row else None
        return row


class LastingSessionMiddleware:
    """Renews only sessions that the view accessed, so that public pages stay cacheable.

    A day's first renewal records the visit, for somebody who stays signed in overnight.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        session = request.session
        ends_at = getattr(session, "ends_at", None)
        if is_reading_only():
            session.modified = session.modified and request.method not in READING  # the page matters more
        elif session.accessed and ends_at and SESSION_KEY in session:
            renewed_at = ends_at - dt.timedelta(seconds=session.get_expiry_age())
            is_new_day = timezone.localdate(renewed_at) < timezone.localdate()
            if is_new_day:
                record_visit(user=request.user)
            if is_new_day or renewed_at < timezone.now() - RENEWED_EVERY:
                session.modified = True
        return response
