"""The question that an admin form asks when a course fee or a yearly fee changes."""

from typing import Any

from django import forms
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from core.admin.admin import ListedAdmin

FIELD = "fee_applies_to"
NEWCOMERS = "new"
EVERYONE = "all"


class FeeChangeForm(forms.Form):
    """The question stays hidden until ``clean()`` calls ``ask_whom()``."""

    fee_applies_to = forms.CharField(label=_("Who pays the new fee?"), required=False, widget=forms.HiddenInput)

    def ask_whom(self, *, newcomers: str, everyone: str) -> None:
        """The arguments are the labels of the two answers."""
        field = self.fields[FIELD]
        field.widget = forms.RadioSelect(choices=[(NEWCOMERS, newcomers), (EVERYONE, everyone)])
        field.required = True
        if self.cleaned_data.get(FIELD) not in (NEWCOMERS, EVERYONE):
            self.add_error(FIELD, _("The fee has changed. Choose whom it applies to, then save again."))

    @property
    def applies_to_everyone(self) -> bool:
        return self.cleaned_data.get(FIELD) == EVERYONE

    @property
    def changed_data(self) -> list[str]:
        return [name for name in super().changed_data if name != FIELD]


class FeeChangeAdmin(ListedAdmin):
    """Puts the question at the top of the change form."""

    def get_fieldsets(self, request: HttpRequest, obj: Any = None) -> Any:
        (title, options), *rest = fieldsets = super().get_fieldsets(request, obj)
        if obj is None or not self.has_change_permission(request, obj):
            return fieldsets
        return [(title, options | {"fields": [FIELD, *options["fields"]]}), *rest]
