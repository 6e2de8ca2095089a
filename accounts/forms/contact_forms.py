"""The two forms of contact verification: the address, then the code that was sent there."""

from django import forms
from django.utils.translation import gettext_lazy as _

from accounts.forms.sign_in_fields import CodeField, ContactField, latin_input
from persian.identifiers import canonical_code


class StartForm(forms.Form):
    use_required_attribute = False

    contact = ContactField(
        help_text=_(
            "We will send you a six-digit code. For a mobile number, use Persian or Latin digits, such as 09123456789."
        ),
        mail_help=_("We will send a link and a six-digit code to this email or mobile number."),
    )


class CodeForm(forms.Form):
    """The code of the message, in any digits, with or without spaces."""

    use_required_attribute = False

    code = CodeField(
        label=_("Code from the message"),
        error_messages={"required": _("Enter the six-digit code we sent you.")},
        widget=latin_input(inputmode="numeric", autocomplete="one-time-code"),
    )

    def clean_code(self) -> str | None:
        return canonical_code(self.cleaned_data["code"])
