"""The optional questions of the members' verdict in a firm's survey form."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from members.models import VerdictBallot
from members.verdict import Answer, Question

NO_ANSWER = "none"


class VerdictForm(forms.Form):
    """Asks the questions that are not counted yet. Staff never fill it in for a firm: they would learn the answers."""

    prefix = "verdict"

    def __init__(self, data: Any, ballot: VerdictBallot) -> None:
        super().__init__(data, initial=ballot.pending)
        self.has_counted_answers = bool(ballot.counted)
        for key, statement in Question.choices:
            if key not in ballot.counted:
                choices = [*Answer.choices, (NO_ANSWER, _("No answer"))]
                self.fields[key] = forms.ChoiceField(
                    label=statement, choices=choices, required=False, widget=forms.RadioSelect
                )

    def answers(self) -> dict[str, str]:
        return {key: "" if answer == NO_ANSWER else answer for key, answer in self.cleaned_data.items() if answer}
