"""The people that a firm sends: a few rows at once, those left empty do not count."""

from django import forms
from django.utils.translation import gettext_lazy as _

from accounts.models import canonical_address
from persian.forms import NormalisedCharField

ROWS = 5  # for the waiting list
MOST_ROWS = 50


class PersonForm(forms.Form):
    """One row. Without an address the firm tells the person itself."""

    full_name = NormalisedCharField(label=_("Full name"), max_length=120)
    contact = NormalisedCharField(
        label=_("Email or mobile number"),
        max_length=254,
        required=False,
        widget=forms.TextInput({"dir": "ltr"}),
    )

    def clean_contact(self):
        contact = self.cleaned_data["contact"]
        return canonical_address(contact) if contact else ""


def rows(data=None, count=ROWS):
    """The rows of the page; sent ones know whether anything was typed (``has_changed``)."""
    sent = [number for number in range(1, MOST_ROWS + 1) if f"row-{number}-full_name" in (data or {})]
    return [
        PersonForm(data, prefix=f"row-{number}", empty_permitted=True, use_required_attribute=False)
        for number in range(1, max([min(count, MOST_ROWS), *sent]) + 1)
    ]
