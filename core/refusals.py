"""A refusal that says where its cause can be seen."""

from django.core.exceptions import ValidationError


class BlockedError(ValidationError):
    """Another record stands in the way, and ``url`` is its page. Previews show the message as a link."""

    def __init__(self, message: str, *, url: str, code: str) -> None:
        super().__init__(message, code=code)
        self.url = url
