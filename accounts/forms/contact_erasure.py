"""Choosing which stored contact details belong to a person who has no account."""

import hashlib
from collections.abc import Collection, Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _


def choice_for(detail: str) -> str:
    """Not its position, which may change while the page is open, nor the detail, which is about to be erased."""
    return hashlib.sha256(detail.encode()).hexdigest()[:32]


class ContactErasureForm(forms.Form):
    """``labels``: by stored value. ``cleaned_data["details"]`` is the set of those that were ticked."""

    details = forms.MultipleChoiceField(
        label=_("Which of these belong to the person?"),
        help_text=_("The list includes earlier versions of the record. Only what you tick is erased."),
        error_messages={
            "required": _("Tick at least one."),
            "invalid_choice": _("The list has changed since you opened this page. Check it again."),
        },
        widget=forms.CheckboxSelectMultiple,
    )

    def __init__(self, *args: Any, labels: Mapping[str, str], ticked: Collection[str] = (), **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.stored = {choice_for(detail): detail for detail in labels}
        field: Any = self.fields["details"]
        field.choices = [(choice_for(detail), label) for detail, label in labels.items()]
        field.initial = [choice_for(detail) for detail in ticked]

    def clean_details(self) -> set[str]:
        return {self.stored[choice] for choice in self.cleaned_data["details"]}
