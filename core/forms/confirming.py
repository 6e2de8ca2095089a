"""A tick or a button confirms only what its page showed: it sends a digest of that, which the server compares."""

import hashlib
import json
from collections.abc import Mapping
from typing import Any

from django import forms


def fingerprint(*shown: Any) -> str:
    """Return a digest of texts, numbers, dates, and lists or dicts of them. It guards against mistakes, not forgery."""
    return hashlib.sha256(json.dumps(shown, default=str, sort_keys=True).encode()).hexdigest()[:16]


class ConfirmingCheckbox(forms.CheckboxInput):
    """It counts as ticked only if it was ticked on a page that showed the same values."""

    def __init__(self, stamp: str) -> None:
        super().__init__({"value": stamp})

    def value_from_datadict(self, data: Mapping[str, Any], files: Any, name: str) -> bool:
        return bool(data.get(name) == self.attrs["value"])


def bind_tick(form: forms.BaseForm, name: str, *shown: Any) -> bool:
    """Make the BooleanField ``name`` confirm these values, and return whether it does.

    Call it in ``__init__()``, or in ``clean()`` if the values were typed.
    """
    form.fields[name].widget = ConfirmingCheckbox(fingerprint(*shown))
    is_ticked = bool(form[name].data)
    if hasattr(form, "cleaned_data"):
        form.cleaned_data[name] = is_ticked
    return is_ticked
