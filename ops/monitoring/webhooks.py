"""Requests to ``WATCH_URL`` and ``WATCH_PING_URL``. Either may hold a key or a password, so neither is logged."""

import base64
import logging
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.parse import unquote_to_bytes, urlsplit
from urllib.request import Request, build_opener

from post.gateways.transport import NoRedirect, is_certificate_error

logger = logging.getLogger(__name__)
ANSWER_WITHIN = 10  # seconds


def call(url: str, text: str | None = None) -> bool:
    """POST the text, or GET without one, and return whether it was accepted. ``ops.checks`` allows only http(s).

    A redirect would turn the POST into an empty GET, so it counts as a failure.
    """
    opener = build_opener() if text is None else build_opener(NoRedirect)
    try:
        with opener.open(build_request(url, text), timeout=ANSWER_WITHIN):
            return True
    except HTTPError as error:
        error.close()
        logger.warning("a webhook answered with status %d", error.code)
    except (OSError, ValueError, HTTPException) as error:
        if is_certificate_error(error):
            logger.warning("a webhook's TLS certificate could not be verified")
        else:
            logger.warning("a webhook did not respond: %s", type(error).__name__)
    return False


def build_request(url: str, text: str | None) -> Request:
    """Move the URL's credentials into basic authentication, which is not passed on to a redirect's target."""
    parts = urlsplit(url)
    credentials, _at, host = parts.netloc.rpartition("@")
    data = None if text is None else text.encode()
    headers = {"Content-Type": "text/plain; charset=utf-8"}
    request = Request(parts._replace(netloc=host).geturl(), data, headers)  # noqa: S310  (see ``call``)
    if credentials:
        user, _colon, password = credentials.partition(":")
        token = base64.b64encode(unquote_to_bytes(f"{user}:{password}")).decode()
        request.add_unredirected_header("Authorization", f"Basic {token}")
    return request
