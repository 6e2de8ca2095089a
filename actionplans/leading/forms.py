"""The lead institution's report form: one row per activity; empty rows are ignored."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from actionplans.desks.forms import TEXT_LENGTH, PercentField, one_of_a_kind
from actionplans.desks.money_forms import WithFile
from filing.file_types import ACCEPTED
from persian.forms import NormalisedCharField

FIGURE = {"inputmode": "decimal", "maxlength": 9, "autocomplete": "off"}


class LeadForm(WithFile):
    """A sentence, a percent, and a file where there is one. ``about``: which activity an error speaks of."""

    data: Any  # as a browser sends it
    hides_optional = ("text", "percent")

    text = NormalisedCharField(label=_("What was done"), max_length=TEXT_LENGTH, widget=forms.Textarea({"rows": 2}))
    percent = PercentField(label=_("Percentage complete"), widget=forms.TextInput(FIGURE))
    file = forms.Field(label=_("File"), required=False, widget=forms.FileInput({"accept": ACCEPTED}))

    def __init__(self, *args: Any, line: Any, **kwargs: Any) -> None:
        super().__init__(*args, prefix=f"a{line.pk}", auto_id="%s", use_required_attribute=False, **kwargs)
        self.line, self.about = line, line.title

    def is_filled(self, uploads: list[Any]) -> bool:
        typed = [self.data.get(self.add_prefix(name), "") for name in ("text", "percent")]
        return any(text.strip() for text in typed) or bool(uploads or self.data.getlist(self.add_prefix("kept")))

    def fingerprint(self, *, key: str, by: User) -> str:
        """The idempotency key of this row's submission."""
        data, files = self.cleaned_data, [file.sha256 for file in self.kept]
        return one_of_a_kind("lead", by.pk, key, self.line.pk, data["text"], data["percent"], *files)
