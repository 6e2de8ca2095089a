"""How often strangers may try: counted in the database for all processes, per network and per address."""

from collections.abc import Callable
from dataclasses import dataclass

from allauth.core.ratelimit import RateLimited
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from accounts.domain.allauth_internals import ratelimit
from accounts.domain.waits import note_wait, seconds_left, wait_of
from accounts.domain.waits import too_many as words

TOO_MANY = 429
STRANGERS = {  # what strangers may do at the door of a room
    "begin": "300/10m/ip,3/10m/key,10/d/key",  # messages that somebody else might pay for or be bothered by
    "code": "300/10m/ip",  # a class may sign up from one network
    "upload": "300/10m/ip",
    "answer": "300/10m/ip",
    "guess": "100/10m/ip",  # codes of what does not exist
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
        return False


def too_many(request, exception=None):
    """The page that says when to try again; also allauth finds it, as the project's ``handler429``."""
    seconds = max(wait_of(request), 1)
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
