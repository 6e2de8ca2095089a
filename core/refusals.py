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


def require_reason(why: str, message: Any = "", *, field: str = "why") -> str:
    """Return the normalised reason. A blank one raises ValidationError for ``field``."""
    reason: str = normalise(why)
    if not reason:
        raise ValidationError({field: ValidationError(message or _("Enter a reason."), code="reason")})
    return reason
