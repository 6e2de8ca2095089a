"""The way back from a record to its list keeps the list's tab, filters, search, order and page.

A cookie holds the last list and its query until another page of the menu is opened, or any page without a link.
Records link and redirect to the list's plain URL, which restores the query, so none of them has to pass it on.
"""

from collections.abc import Callable
from functools import cache
from urllib.parse import urlsplit

from django.conf import settings
from django.contrib.admin.options import IS_POPUP_VAR
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import Resolver404, resolve

from cluster_portal.menu.table import GROUPS

COOKIE = "last_list"
LONGEST = 2000  # characters; browsers drop a cookie of more than 4 kB


@cache
def menu_views() -> set[str]:
    return {"admin:index", "admin:find", *(view for group in GROUPS for entry in group.entries for view in entry.views)}


@cache
def list_views() -> set[str]:
    return {page.view for group in GROUPS for entry in group.entries for page in entry.pages if page.is_list}


def salt_of(request: HttpRequest) -> str:
    """The next user of this browser starts afresh."""
    return request.session.session_key or ""


def last_list(request: HttpRequest) -> tuple[str, str]:
    """The list's URL name and its query; both are empty if there is none, or if no link led to this page."""
    if COOKIE not in request.COOKIES or not previous_view(request):
        return "", ""
    stored = request.get_signed_cookie(COOKIE, default="", salt=salt_of(request))
    view, _mark, query = (stored or "").partition("?")
    return view, query


def remembering_lists(request: HttpRequest, respond: Callable[[], HttpResponse]) -> HttpResponse:
    """Wrap an admin view."""
    view = request.resolver_match.view_name if request.resolver_match else ""
    if request.method != "GET" or IS_POPUP_VAR in request.GET:
        return respond()
    last_view, last_query = last_list(request)
    query = request.GET.urlencode()
    if view == last_view and last_query and not query and previous_view(request) not in menu_views():
        return HttpResponseRedirect(f"{request.path}?{last_query}", headers={"Cache-Control": "no-store"})
    response = respond()
    if view in list_views() and response.status_code == 200 and len(query) < LONGEST:
        secure = settings.SESSION_COOKIE_SECURE
        response.set_signed_cookie(
            COOKIE, f"{view}?{query}", salt=salt_of(request), secure=secure, httponly=True, samesite="Lax"
        )
    elif COOKIE in request.COOKIES and (view in menu_views() or not last_view):
        response.delete_cookie(COOKIE, samesite="Lax")
    return response


def previous_view(request: HttpRequest) -> str:
    """The URL name of the portal's page that led here; empty for a typed URL, a bookmark or another site's link."""
    try:
        previous = urlsplit(request.headers.get("Referer", ""))
        return resolve(previous.path).view_name if previous.netloc == request.get_host() else ""
    except Resolver404, ValueError:
        return ""
