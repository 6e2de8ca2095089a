"""Idempotent forms: a double click or a resent POST gets the response to the first one, and the view runs once.

Django masks the CSRF token differently each time it renders a page, so the token and the posted values together
identify one submission of one form. Only a browser's latest submission is remembered: whoever answers yes, then no,
then yes again from the first page means the third answer. Only redirects are replayed, so a view that creates or sends
something must end with one.
"""

import json
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from http.cookies import SimpleCookie
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.core.cache import cache
from django.db import DatabaseError
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, UnreadablePostError
from django.utils.crypto import salted_hmac

REPLAY_SECONDS = 60 * 60
SHORT_REPLAY_SECONDS = 30  # for a response that starts a session, and for a refusal, whose cause may go away
LOCK_SECONDS = 30  # how long a repeat waits for a first request whose process may have died
POLL_SECONDS = 0.1
SUBMISSION = "submission"  # attribute of the request


@dataclass(frozen=True)
class StoredRedirect:
    """The cookies belong to it because a browser discards the response to the first of two clicks."""

    fingerprint: str
    status: int
    location: str
    cookies: SimpleCookie

    def replay(self) -> HttpResponse:
        response = HttpResponseRedirect(self.location, status=self.status, headers={"Cache-Control": "no-store"})
        response.cookies = self.cookies
        return response


@dataclass(frozen=True)
class Submission:
    """One POST of one rendered form. Both values are keyed hashes, so the cache holds nothing that was typed."""

    browser: str
    fingerprint: str

    @property
    def lock_key(self) -> str:
        return f"form-lock:{self.fingerprint}"

    @property
    def response_key(self) -> str:
        return f"form-response:{self.browser}"

    def lock(self) -> None:
        """Wait while the same submission is running. Gives up if the cache cannot be written, as on a standby."""
        failures = 0
        while failures < 2 and not cache.add(self.lock_key, "running", LOCK_SECONDS):
            if cache.get(self.lock_key):
                time.sleep(POLL_SECONDS)  # another process has it, and nothing notifies this one
            else:
                failures += 1

    def earlier_response(self) -> HttpResponse | None:
        stored = cache.get(self.response_key)
        return stored.replay() if stored and stored.fingerprint == self.fingerprint else None

    def remember(self, request: HttpRequest, response: HttpResponse) -> None:
        if response.status_code not in {HTTPStatus.FOUND, HTTPStatus.SEE_OTHER}:
            cache.delete(self.response_key)
            return
        is_refusal = any(message.level == messages.ERROR for message in messages.get_messages(request))
        starts_session = settings.SESSION_COOKIE_NAME in response.cookies
        stored = StoredRedirect(self.fingerprint, response.status_code, response["Location"], response.cookies)
        cache.set(self.response_key, stored, SHORT_REPLAY_SECONDS if is_refusal or starts_session else REPLAY_SECONDS)


class ResubmissionMiddleware:
    """Comes before the session and message middleware, so that it sees the cookies that they set."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if submission := getattr(request, SUBMISSION, None):
            with suppress(DatabaseError):  # the view's work is committed, and its response must reach the person
                submission.remember(request, response)
                cache.delete(submission.lock_key)
        return response

    def process_view(self, request: HttpRequest, *_view: Any) -> HttpResponse | None:
        submission = submission_of(request)
        if submission is None:
            return None
        try:
            submission.lock()
        except DatabaseError:
            return None  # the view meets the same error after the CSRF check, and the form is then offered again
        if response := submission.earlier_response():
            cache.delete(submission.lock_key)
            return response
        setattr(request, SUBMISSION, submission)
        return None


def submission_of(request: HttpRequest) -> Submission | None:
    """None unless a browser sent a form. Scripts reuse one token for many posts and send their own keys."""
    browser = request.COOKIES.get(settings.CSRF_COOKIE_NAME)
    if request.method != "POST" or not browser or request.headers.get("Sec-Fetch-Mode", "navigate") != "navigate":
        return None
    try:
        if not request.POST.get("csrfmiddlewaretoken"):
            return None
    except UnreadablePostError:
        return None  # the CSRF check refuses it
    files = [(name, file.name, file.size) for name in request.FILES for file in request.FILES.getlist(name)]
    sent = [browser, request.get_full_path(), sorted(request.POST.lists()), files]
    return Submission(digest(browser), digest(json.dumps(sent)))


def digest(text: str) -> str:
    return salted_hmac("filing.resubmission", text, algorithm="sha256").hexdigest()
