"""The base of every form that grants access to a person."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from accounts.domain.identity import FIELD, Question, QuestionError, require_same_person


class UnaskedInput(forms.HiddenInput):
    """Always empty, so that an earlier answer is never submitted unseen."""

    def format_value(self, value: Any) -> None:
        return None


class SamePersonForm(forms.Form):
    """``same_person`` stays hidden until a ``QuestionError`` is added or ``ask()`` is called."""

    same_person = forms.CharField(label=_("Is this the same person?"), required=False, widget=UnaskedInput)

    def ask(self, question: Question) -> None:
        field = self.fields[FIELD]
        field.widget = forms.RadioSelect(choices=question.choices)
        field.required = True
        field.error_messages["required"] = _("Choose an answer to continue.")
        self[FIELD].label = question.text

    def check_chosen_account(self, name: str) -> None:
        """For ``clean()``, where staff pick the account from a list of names in this field."""
        user = self.cleaned_data.get(name)
        if user and name in self.changed_data:
            require_same_person(user, user.full_name, self.cleaned_data.get(FIELD, ""))

    def add_error(self, field: Any, error: Any) -> None:
        super().add_error(field, error)
        for added in self.errors.as_data().get(FIELD, ()):
            if isinstance(added, QuestionError):
                self.ask(added.question)
