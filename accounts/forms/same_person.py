"""The base of every form that grants access to a person."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from accounts.domain.identity import FIELD, Question, QuestionError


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
        self[FIELD].help_text = question.text
        if not question.for_staff:
            self[FIELD].label = _("Is this your own account?")

    def add_error(self, field: Any, error: Any) -> None:
        super().add_error(field, error)
        for added in self.errors.as_data().get(FIELD, ()):
            if isinstance(added, QuestionError):
                self.ask(added.question)
