"""The form that asks for the reason of a step. ``core.refusals.require_reason`` is the services' check."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from persian.forms import NormalisedCharField

AUDIT_LABEL = _("Reason (saved in the audit log)")


def reason_field(label: Any = AUDIT_LABEL, *, max_length: int = 1000, **options: Any) -> forms.CharField:
    return NormalisedCharField(label=label, max_length=max_length, widget=forms.Textarea({"rows": 2}), **options)


class ReasonForm(forms.Form):
    why = reason_field()


def reason_form(label: Any = AUDIT_LABEL, *, name: str = "why", **options: Any) -> type[forms.Form]:
    """A ``ReasonForm`` with its own label, field name or field options, such as ``help_text`` and ``max_length``."""
    return type("ReasonForm", (forms.Form,), {name: reason_field(label, **options)})
