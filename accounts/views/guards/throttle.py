"""How often strangers may try: counted in the database for all processes, per network and per address."""

from collections.abc import Callable
from dataclasses import dataclass

from allauth.core.ratelimit import RateLimited
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext_lazy

from accounts.domain.allauth_internals import ratelimit
from accounts.domain.waits import note_wait, seconds_left, wait_of, words_of
from accounts.domain.waits import too_many as words
from persian.digits import localised

TOO_MANY = 429
STRANGERS = {  # what strangers may do at the door of a room
    "begin": "300/10m/ip,3/10m/key,10/d/key",  # messages that somebody else might pay for or be bothered by
    "code": "300/10m/ip",  # a class may sign up from one network
    "upload": "300/10m/ip",
    "answer": "300/10m/ip",
    "guess": "100/10m/ip",  # codes of what does not exist
}
UNKNOWN_CODES = gettext_lazy("At most %(count)s incorrect codes can be entered from one network in %(period)s.")
LIMIT_TEXTS = {  # by action, for those that count a GET; each has one rate
    "guess": UNKNOWN_CODES,
    "certificate": UNKNOWN_CODES,
    "check": gettext_lazy("At most %(count)s files or checksums can be checked from one network in %(period)s."),
    "make": gettext_lazy("At most %(count)s reports can be downloaded from one network in %(period)s."),
}


@dataclass(frozen=True)
class Throttle:
    """The rates of one room by action, such as ``{"begin": "300/10m/ip,3/10m/key"}``.

    A network may be a class room or a whole mobile operator: what protects one address is counted by ``key``.
    """

    room: str
    rates: dict

    def may(self, request, action, *, key=None, dry_run=False):
        """Whether this is still within the rate; counts it unless ``dry_run``. A refusal notes how long to wait."""
        limit = {"app": self.room, "action": action, "config": self.rates, "key": key}
        if ratelimit.consume(request, **limit, dry_run=dry_run, limit_get=True):
            return True
        note_wait(request, seconds_left(request, **limit))
        request.reached_limit = self.describe_limit(action)
        return False

    def describe_limit(self, action: str) -> str:
        if action not in LIMIT_TEXTS:
            return ""
        [rate] = ratelimit.get_rates(app=self.room, action=action, config=self.rates)
        return LIMIT_TEXTS[action] % {"count": localised(rate.amount), "period": words_of(int(rate.duration))}


def too_many(request, exception=None):
    """The page that says when to try again; also allauth finds it, as the project's ``handler429``."""
    seconds = max(wait_of(request), 1)
    if request.method in {"GET", "HEAD"}:  # a download or a link, so no form is waiting
        context = {"limit": getattr(request, "reached_limit", ""), "wait": words_of(seconds)}
        response = render(request, "429_link.html", context, status=TOO_MANY)
    else:
        response = render(request, "429.html", {"refusal": words(seconds)}, status=TOO_MANY)
    response.headers["Retry-After"] = str(seconds)
    return response


class TooManyMiddleware:
    """Where a letter is refused, allauth answers with the page above; where an SMS is, it only raises."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        return self.get_response(request)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        return too_many(request) if isinstance(exception, RateLimited) else None
