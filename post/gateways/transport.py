"""HTTPS requests to SMS providers."""

import json
import ssl
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import HTTPRedirectHandler, Request, build_opener

from django.conf import settings

from post.gateways.responses import SILENT, UNREADABLE, UNTRUSTED, Busy

LONGEST = 2**20  # bytes per response


class NoRedirect(HTTPRedirectHandler):
    """Refuses redirects, so that keys and texts reach only the provider."""

    def redirect_request(self, *_answer: Any) -> None:
        return None


def ask(url: str, fields: dict[str, Any]) -> dict[str, Any]:
    """Return the JSON response whatever the HTTP status, because it explains rejections.

    Errors omit the URL, which may contain the key.
    """
    try:
        text = fetch(url, fields)
    except (OSError, HTTPException, ValueError) as error:
        raise Busy(UNTRUSTED if is_certificate_error(error) else SILENT) from None
    try:
        answer = json.loads(text)
    except ValueError, RecursionError:
        answer = None
    if not isinstance(answer, dict):
        raise Busy(UNREADABLE)
    return answer


def is_certificate_error(error: Exception) -> bool:
    """urllib wraps it in a ``URLError``."""
    return isinstance(getattr(error, "reason", None), ssl.SSLCertVerificationError)


def fetch(url: str, fields: dict[str, Any]) -> bytes:
    request = Request(url, urlencode(fields, doseq=True).encode(), {"Accept": "application/json"})  # noqa: S310
    try:
        answer = build_opener(NoRedirect).open(request, timeout=settings.SEND_TIMEOUT)
    except HTTPError as error:
        answer = error
    with answer:
        return answer.read(LONGEST)


def number_in(value: Any) -> int | None:
    """A whole number, also one written as text; None for all else."""
    try:
        return int(value) if isinstance(value, int | str) else None
    except ValueError:
        return None


def number_in_iran(to: str) -> str:
    """``+989161234567`` as providers there write it: ``09161234567``."""
    return f"0{to.removeprefix('+98')}" if to.startswith("+98") else to
