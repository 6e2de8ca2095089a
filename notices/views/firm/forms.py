"""The answer of a firm to a gathering."""

from django import forms
from django.utils.translation import gettext_lazy, pgettext_lazy

from notices.models import MOST_PEOPLE
from persian.forms import NormalisedCharField


class ReplyForm(forms.Form):
    """Whether somebody comes, and who; the rest is asked of those who say yes."""

    use_required_attribute = False

    is_coming = forms.TypedChoiceField(
        label=gettext_lazy("Will anyone from your firm attend?"),
        choices=[("yes", pgettext_lazy("to an invitation", "Yes")), ("no", pgettext_lazy("to an invitation", "No"))],
        coerce=lambda word: word == "yes",
        widget=forms.RadioSelect,
    )
    people = forms.IntegerField(
        label=gettext_lazy("Number of people"),
        min_value=1,
        max_value=MOST_PEOPLE,
        required=False,
        widget=forms.TextInput({"inputmode": "numeric", "autocomplete": "off"}),
    )
    names = NormalisedCharField(
        label=gettext_lazy("Who will attend"),
        help_text=gettext_lazy("Their names will appear on the attendance list."),
        max_length=200,
        required=False,
    )

    def clean_people(self) -> int:
        return self.cleaned_data["people"] or 1
