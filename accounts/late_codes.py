"""A one-time code that came too late leads back to where a new one is sent: with a word, and still on the way to the
page that one wanted."""

from collections.abc import Callable
from functools import wraps
from urllib.parse import urlsplit

from allauth.account.authentication import AUTHENTICATION_METHODS_SESSION_KEY as PROOFS
from django.contrib import messages
from django.contrib.auth import REDIRECT_FIELD_NAME
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.http import url_has_allowed_host_and_scheme, urlencode
from django.utils.translation import gettext as _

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
    """allauth's page for a code, which sends who is late back without a word. ``begin_at``: where to, if not there.

    The page that one wanted may be one of those where codes are asked for: who came in is not late.
    """

    @wraps(view)
    def page(request: HttpRequest) -> HttpResponseBase:
        before, proofs = len(messages.get_messages(request)), request.session.get(PROOFS)
        response = view(request)
        is_back = urlsplit(response.headers.get("Location", "")).path in {reverse(name) for name in BEGINNINGS}
        is_in = request.session.get(PROOFS) not in (None, proofs)
        if request.method != "POST" or "code" not in request.POST or not is_back or is_in:
            return response
        if len(messages.get_messages(request)) == before:
            text = _(
                "This code is no longer valid. A code lasts ten minutes, works once and allows three attempts. "
                "Request a new one."
            )
            messages.error(request, text)
        wanted = request.POST.get(REDIRECT_FIELD_NAME) or request.GET.get(REDIRECT_FIELD_NAME) or ""
        url = reverse(begin_at) if begin_at else response.headers["Location"].partition("?")[0]
        if url_has_allowed_host_and_scheme(wanted, {request.get_host()}, require_https=request.is_secure()):
            url = f"{url}?{urlencode({REDIRECT_FIELD_NAME: wanted})}"
        response.headers["Location"] = url
        return response

    return page
