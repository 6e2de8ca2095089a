"""Explain that a one-time code has expired, and preserve the destination while a new one is requested."""

from collections.abc import Callable
from functools import wraps
from urllib.parse import urlsplit

from allauth.account.authentication import AUTHENTICATION_METHODS_SESSION_KEY as PROOFS
from django.contrib import messages
from django.contrib.auth import REDIRECT_FIELD_NAME
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.http import url_has_allowed_host_and_scheme, urlencode

from accounts.domain.words import EXPIRED

BEGINNINGS = (
    "account_login",
    "account_request_login_code",
    "account_change_phone",
    "account_email",
    "account_request_reauthentication_code",
)


def explained(
    view: Callable[[HttpRequest], HttpResponseBase], begin_at: str = ""
) -> Callable[[HttpRequest], HttpResponseBase]:
    """Wrap an allauth code view, which redirects silently on expiry. ``begin_at`` overrides the redirect.

    A successful sign-in may lead to the same pages and must not count as expiry.
    """

    @wraps(view)
    def page(request: HttpRequest) -> HttpResponseBase:
        before = len(messages.get_messages(request))
        proofs = request.session.get(PROOFS)
        response = view(request)
        is_back = urlsplit(response.headers.get("Location", "")).path in {reverse(name) for name in BEGINNINGS}
        is_in = request.session.get(PROOFS) not in (None, proofs)
        if request.method != "POST" or "code" not in request.POST or not is_back or is_in:
            return response
        if len(messages.get_messages(request)) == before:
            messages.error(request, EXPIRED)
        wanted = request.POST.get(REDIRECT_FIELD_NAME) or request.GET.get(REDIRECT_FIELD_NAME) or ""
        url = reverse(begin_at) if begin_at else response.headers["Location"].partition("?")[0]
        if url_has_allowed_host_and_scheme(wanted, {request.get_host()}, require_https=request.is_secure()):
            url = f"{url}?{urlencode({REDIRECT_FIELD_NAME: wanted})}"
        response.headers["Location"] = url
        return response

    return page
