"""One-click unsubscribe (RFC 8058)."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.utils.cache import add_never_cache_headers
from django.utils.translation import gettext as _


class OneClickUnsubscribeMiddleware:
    """An unsubscribe page redirects a browser after its POST. A mail provider's POST must not be redirected."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if isinstance(response, HttpResponseRedirect) and is_one_click(request):
            response = HttpResponse(_("You have been unsubscribed."), content_type="text/plain; charset=utf-8")
            add_never_cache_headers(response)
        return response


def is_one_click(request: HttpRequest) -> bool:
    """Such a POST has no CSRF token, so only a view that is exempt can have acted on it."""
    view = request.resolver_match.func if request.resolver_match else None
    return getattr(view, "csrf_exempt", False) and request.POST.get("List-Unsubscribe") == "One-Click"
