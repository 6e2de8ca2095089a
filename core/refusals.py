"""Refusals that the services of all apps raise."""

from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from persian.text import normalise


class BlockedError(ValidationError):
    """Another record stands in the way, and ``url`` is its page. Previews show the message as a link."""

    def __init__(self, message: str, *, url: str, code: str) -> None:
        super().__init__(message, code=code)
        self.url = url


def require_reason(why: str, message: Any = "", *, field: str = "why", code: str | None = "reason") -> str:
    """Return the normalised reason. A blank one raises ValidationError for ``field``.

    Up to 0.6.0 some services raised a plain error, so this one has a plain error's attributes too, with ``code``.
    """
    reason: str = normalise(why)
    if not reason:
        message = message or _("Enter a reason.")
        error = ValidationError({field: ValidationError(message, code="reason")})
        error.message = message
        error.code = code
        error.params = None
        error.error_list = [ValidationError(message, code=code)]
        raise error
    return reason
