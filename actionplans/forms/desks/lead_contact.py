"""The person whom the secretariat asks for a lead institution's progress."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from council.models import Institution
from persian.forms import NormalisedCharField, PhoneField


class LeadContactForm(forms.Form):
    hides_optional = True

    contact_person = NormalisedCharField(label=_("Contact person"), max_length=120, required=False)
    contact_phone = PhoneField(label=_("Phone"), max_length=30, required=False)

    def __init__(self, data: Any = None, *, institution: Institution) -> None:
        stored = {name: getattr(institution, name) for name in self.base_fields}
        super().__init__(data, initial=stored, auto_id=f"lead-{institution.pk}-%s")
