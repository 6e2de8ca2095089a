"""The hidden field in which a browser sends a passkey's answer."""

import json
from typing import Any

from django import forms


class RefusingDecoder(json.JSONDecoder):
    """Django's field expects only JSONDecodeError, which endless nesting and overlong numbers do not raise."""

    def decode(self, s: str, *args: Any, **kwargs: Any) -> Any:
        try:
            return super().decode(s, *args, **kwargs)
        except (RecursionError, ValueError) as error:
            raise json.JSONDecodeError("not readable", s, 0) from error


class CredentialField(forms.JSONField):
    def __init__(self) -> None:
        super().__init__(decoder=RefusingDecoder, widget=forms.HiddenInput)
