"""The view cache: rendered public pages, shared by readers with the same permissions until the data changes.

It serves signed-in visitors too, whom the page cache and nginx pass by. A response is stored only if rendering it used
nothing personal: no attribute of the user but permissions, no session, no CSRF token and no flash message.
"""

import hashlib
from collections.abc import Callable
from operator import attrgetter
from typing import Any

from django.conf import settings
from django.contrib.messages import get_messages
from django.core.cache import caches
from django.http import HttpResponse
from django.template.response import SimpleTemplateResponse
from django.utils import timezone
from django.utils.functional import SimpleLazyObject
from django.utils.translation import get_language

from core.cache.data_version import data_version

CACHE_ALIAS = "views"
MAX_RESPONSE_BYTES = 512 * 1024
ROLE_FLAGS = ("is_authenticated", "is_anonymous", "is_active", "is_staff", "is_superuser")
PERMISSION_METHODS = ("has_perm", "has_perms", "has_module_perms", "get_all_permissions")


class Reader(SimpleLazyObject):
    """Stands in for ``request.user``; calls ``identify`` once anything is read that the cache key does not hold."""

    def __init__(self, user: Any, identify: Callable[[], Any]) -> None:
        super().__init__(identify)
        self.__dict__.update({name: getattr(user, name) for name in (*ROLE_FLAGS, *PERMISSION_METHODS)})
        self.__dict__["user_class"] = user.__class__

    __class__ = property(attrgetter("user_class"))  # isinstance() asks for it, and learns nothing personal

    def __getitem__(self, name: Any) -> Any:
        """Templates try this before an attribute."""
        raise TypeError("A user is not subscriptable.")


def cached_response(request: Any, render: Callable[[], Any]) -> Any:
    """The cached response to this request, else that of ``render()``."""
    key = cache_key(request)
    if key is None:
        return render()
    response = caches[CACHE_ALIAS].get(key)
    if response is None:
        response, is_personal = observed(request, render)
        if not is_personal and is_storable(response):
            caches[CACHE_ALIAS].set(key, response)
    return response


def pin_data_version(request: Any) -> str | None:
    """The data version when this request first asked; None if its response cannot be cached.

    Middleware calls it before reading a row that the view will reuse. Otherwise a write between the two would store
    a page made from the old row under the new version.
    """
    if not hasattr(request, "data_version"):
        is_cacheable = settings.CACHE_PAGES and request.method in ("GET", "HEAD") and hasattr(request, "session")
        request.data_version = data_version() if is_cacheable else None
    version: str | None = request.data_version
    return version


def cache_key(request: Any) -> str | None:
    """None if the request must bypass the cache. The minute stands for the day, and for deadlines within it."""
    version = None if get_messages(request) else pin_data_version(request)
    if version is None:
        return None
    user, minute = request.user, timezone.now().replace(second=0, microsecond=0)
    audience = [getattr(user, flag) for flag in ROLE_FLAGS], sorted(user.get_all_permissions())
    parts = version, minute, get_language(), audience, request.scheme, request.get_host(), request.get_full_path()
    return hashlib.sha256(repr(parts).encode()).hexdigest()


def observed(request: Any, render: Callable[[], Any]) -> tuple[Any, bool]:
    """The response, and whether rendering it used anything personal."""
    user, session, identified = request.user, request.session, []

    def identify() -> Any:
        identified.append(user)
        return user

    was_accessed, session.accessed = session.accessed, False
    if user.is_authenticated:
        request.user = Reader(user, identify)
    try:
        response = render()
        has_token = request.META.get("CSRF_COOKIE_NEEDS_UPDATE")
        return response, bool(identified or session.accessed or has_token or get_messages(request))
    finally:
        request.user, session.accessed = user, was_accessed or session.accessed


def is_storable(response: Any) -> bool:
    """A view that sets a cookie, ``Vary`` or ``Cache-Control`` knows of differences that the key does not."""
    if not isinstance(response, HttpResponse) or isinstance(response, SimpleTemplateResponse):
        return False  # streamed, or rendered later
    if response.cookies or response.has_header("Vary") or response.has_header("Cache-Control"):
        return False
    return response.status_code == 200 and len(response.content) <= MAX_RESPONSE_BYTES
