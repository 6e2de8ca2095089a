"""Calculate and format the remaining wait after a rate limit is hit."""

import math
import time
from collections.abc import Iterator
from typing import Any

from django.core.cache import cache
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.domain.allauth_internals import ratelimit
from accounts.models import canonical
from persian.digits import localised

ACCOUNT = "allauth.account"
LONG = 90  # seconds or minutes above which the next unit is used
CODES = ("confirm_email", "verify_phone")
ACTIONS = {  # the rate limits of each account view
    "login": ("login_failed", "network", "known_browser", *CODES),
    "account_login": ("login_failed", "network", "known_browser", *CODES),
    "account_signup": ("signup", *CODES),
    "account_request_login_code": ("request_login_code", "code_here", "known_browser_code"),
    "account_reset_password": ("reset_password",),
    "account_reset_password_from_key": ("reset_password_from_key",),
    "account_email_verification_sent": ("confirm_email",),
    "account_verify_phone": ("verify_phone",),
    "account_change_phone": ("change_phone", "verify_phone"),
    "account_email": ("manage_email", "confirm_email"),
    "account_reauthenticate": ("reauthenticate", "login_failed", "network", "known_browser", "change_phone", *CODES),
    "account_request_reauthentication_code": ("reauthenticate", "request_login_code"),
    "account_confirm_reauthentication_code": ("change_phone", *CODES),
    "account_change_password": ("change_password",),
    "mfa_authenticate": ("login_failed",),
    "mfa_reauthenticate": ("reauthenticate", "login_failed", "change_phone", *CODES),
}


def seconds_left(
    request: HttpRequest, *, app: str, action: str, config: dict[str, str] | None = None, key: str | None = None
) -> int:
    """Until the next try is within all rates of this action; 0 when it is already."""
    now = time.time()
    longest = 0.0
    for rate in ratelimit.get_rates(app=app, action=action, config=config):
        if (rate.per == "key" and key is None) or (rate.per == "user" and not request.user.is_authenticated):
            continue
        counter = ratelimit.get_cache_key(request, app=app, action=action, rate=rate, key=key)
        tries = [at for at in cache.get(counter, []) if at > now - rate.duration]  # the newest first
        if len(tries) >= rate.amount:
            longest = max(longest, tries[rate.amount - 1] + rate.duration - now)
    return math.ceil(longest)


def note_wait(request: HttpRequest, seconds: int) -> None:
    """Record the wait on the request, for the page or form to show."""
    request.must_wait = max(seconds, getattr(request, "must_wait", 0))  # type: ignore[attr-defined]


def wait_of(request: HttpRequest | None) -> int:
    """The recorded wait in seconds, or else the longest under allauth's limits for this view."""
    if request is None:
        return 0
    if noted := getattr(request, "must_wait", 0):
        return noted
    name = request.resolver_match.view_name if request.resolver_match else ""
    keys = [None, *dict.fromkeys(named(request))]
    return max(
        (
            seconds_left(request, app=ACCOUNT, action=action, key=key)
            for action in ACTIONS.get(name.removeprefix("accounts:"), ())
            for key in keys
        ),
        default=0,
    )


def named(request: HttpRequest) -> Iterator[str]:
    """The request's rate limit keys: typed or pending addresses, and the user signing in."""
    for field in ("login", "email", "phone", "recipient"):
        if typed := request.POST.get(field):
            yield from (value for value in canonical(typed).values() if value)
    for state in states(request.session.get("account_login")):
        yield from (state[field] for field in ("email", "phone") if state.get(field))
        if key := state.get("user_pk"):
            yield f"mfa-auth-user-{int(key, 36)}"
    for name in ("account_email_verification_code", "account_phone_verification"):
        yield from (value for field, value in (request.session.get(name) or {}).items() if field in ("email", "phone"))
    if request.user.is_authenticated:
        yield f"mfa-auth-user-{request.user.pk}"
        yield f"user {request.user.pk}"


def states(begun: dict[str, Any] | None) -> Iterator[dict[str, Any]]:
    """Yield the state of a pending sign-in and of each of its stages."""
    if begun:
        yield begun
        steps = begun.get("state", {}).get("stages", {}).values()
        yield from (step.get("data", {}) for step in steps if isinstance(step, dict))


def words_of(seconds: int) -> str:
    """«40 seconds», «7 minutes», «5 hours»."""
    if seconds <= LONG:
        text = ngettext("%(count)s second", "%(count)s seconds", seconds)
        count = seconds
    elif seconds <= LONG * 60:
        count = math.ceil(seconds / 60)
        text = ngettext("%(count)s minute", "%(count)s minutes", count)
    else:
        count = math.ceil(seconds / 3600)
        text = ngettext("%(count)s hour", "%(count)s hours", count)
    return text % {"count": localised(count)}


def too_many(seconds: int) -> str:
    """The rate limit message. No wait means that three wrong attempts invalidated the code."""
    if not seconds:
        return _(
            "Too many incorrect attempts. This code is no longer valid, but you can request a new one straight away."
        )
    return _("Too many attempts. Try again in %(wait)s.") % {"wait": words_of(seconds)}


def too_many_passwords(seconds: int) -> str:
    """The rate limit message for passwords; signing in by code still works."""
    return _(
        "Too many incorrect passwords for this account or from this network. You can sign in with a code now, or try "
        "a password again in %(wait)s."
    ) % {"wait": words_of(max(seconds, 1))}
