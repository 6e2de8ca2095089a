"""Stop other people's failed sign-ins from locking a user out of a browser that they used before.

A signed cookie lists the browser's users; its attempts have their own rate limit.
"""

import secrets

from django.conf import settings
from django.core import signing
from django.http import HttpRequest, HttpResponseBase

from accounts.models import User

COOKIE = "known_browser"
SALT = "accounts.known_browser"
KEPT_FOR = 365 * 24 * 60 * 60  # seconds
MOST_PEOPLE = 10  # per browser, as in a classroom; the oldest is dropped first


def read(request: HttpRequest) -> tuple[str, list[int]]:
    """The browser's id and user ids; a new id and no users if the cookie is missing or forged."""
    try:
        name, people = signing.loads(request.COOKIES.get(COOKIE, ""), salt=SALT, max_age=KEPT_FOR)
    except signing.BadSignature:
        return secrets.token_urlsafe(12), []
    return name, people


def counter_of(request: HttpRequest, user: User | None) -> str | None:
    """The rate limit key for this browser and user; None if they never signed in with it."""
    name, people = read(request)
    return f"browser {name} user {user.pk}" if user is not None and user.pk in people else None


def remember(request: HttpRequest, response: HttpResponseBase, user: User) -> None:
    """Add the user to the browser's cookie."""
    name, people = read(request)
    people = [*(key for key in people if key != user.pk), user.pk][-MOST_PEOPLE:]
    response.set_cookie(
        COOKIE,
        signing.dumps([name, people], salt=SALT),
        max_age=KEPT_FOR,
        secure=settings.SESSION_COOKIE_SECURE,
        httponly=True,
        samesite="Lax",
    )
