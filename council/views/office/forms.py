from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.forms.sign_in_fields import ContactField
from core.forms.layouts import Group, laid_out
from persian.forms import NormalisedCharField


class WriteForm(forms.Form):
    use_required_attribute = False
    keeps_all = True

    name = NormalisedCharField(label=_("Your name"), max_length=120, widget=forms.TextInput({"autocomplete": "name"}))
    contact = ContactField(
        label=_("Contact details for our reply"),
        help_text=_("An email address or mobile number."),
        mail_help=_("An email address."),
    )
    text = NormalisedCharField(label=_("Your message"), max_length=3000, widget=forms.Textarea({"rows": 6}))
    helper = laid_out(Group("name", "contact", "text", title=pgettext_lazy("council", "Contact us")))
