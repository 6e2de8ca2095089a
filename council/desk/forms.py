"""What a member sends: the answer to an invitation, a comment on an agenda item, what they did."""

from django import forms
from django.db.models import Model
from django.utils.translation import gettext_lazy as _

from council.calling.answers import ANSWERS
from council.models import Vote
from persian.forms import NormalisedCharField


class RowForm(forms.Form):
    """It stands on the desk once for each row, so that its boxes bear the row in their ids."""

    def __init__(self, row: Model, *args, **named):
        super().__init__(*args, auto_id=f"id_%s_{row._meta.model_name}_{row.pk}", **named)
        self.row = row


class AnswerForm(RowForm):
    answer = forms.ChoiceField(label=_("Will you attend?"), choices=ANSWERS, widget=forms.RadioSelect)
    alternate = NormalisedCharField(label=_("Name of your alternate"), max_length=120, required=False)


class VoteForm(RowForm):
    choice = forms.ChoiceField(label=_("Your vote"), choices=Vote.Choice.choices, widget=forms.RadioSelect)


class CommentForm(RowForm):
    text = NormalisedCharField(label=_("Your comment"), max_length=4000, widget=forms.Textarea({"rows": 3}))
    key = forms.CharField(required=False, widget=forms.HiddenInput)


class ReportForm(RowForm):
    text = NormalisedCharField(label=_("What was done"), max_length=2000, widget=forms.Textarea({"rows": 2}))
