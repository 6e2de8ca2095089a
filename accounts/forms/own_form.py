"""What a person says of themselves."""

from django import forms
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from persian.forms import NormalisedCharField
from post.outcome import if_sent_lazy


class OwnNameForm(forms.Form):
    full_name = NormalisedCharField(
        label=_("Full name"), max_length=120, widget=forms.TextInput({"autocomplete": "name"})
    )
    language = forms.ChoiceField(
        label=_("Language for messages"),
        help_text=if_sent_lazy(
            _(
                "Emails and SMS messages are sent in this language. To change the site language, use the switch at the "
                "top of the page."
            )
        ),
        choices=User._meta.get_field("language").choices,
    )
