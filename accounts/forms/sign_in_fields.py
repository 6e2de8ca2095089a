"""Fields of the sign-in pages: they take digits of any script and give what we keep."""

from django import forms
from django.conf import settings
from django.core.exceptions import ValidationError
from django.utils.functional import lazy
from django.utils.translation import gettext_lazy as _

from accounts.models import canonical, canonical_address, canonical_mobile, check_mobile
from persian.digits import to_latin
from persian.text import normalise
from post.channels import can_send_mail, can_send_messages, can_send_sms
from post.outcome import can_reach, if_sent_lazy

EITHER, MAIL_ONLY = _("Email address or mobile number"), _("Email address")


def latin_input(**attrs):
    """A box for what is written from left to right also in Persian."""
    return forms.TextInput(attrs={"dir": "ltr"} | attrs)


def takes_mobile():
    """Where nothing is sent at all, a number is as good as an email address."""
    return can_send_sms() or not can_send_messages()


def by_gateway(with_sms, without):
    """The one text or the other, chosen when it is read: a mobile number is of no use while no SMS can leave."""
    return lazy(lambda: str(with_sms if takes_mobile() else without), str)()


def refuse_unreachable(address):
    """Raise ValidationError for an address to which nothing could be sent, although the other kind would work."""
    if address and "@" not in address and not takes_mobile():
        raise ValidationError(
            _("Enter an email address. The portal cannot send SMS messages at the moment."), code="no_sms"
        )
    if address and "@" in address and can_send_sms() and not can_send_mail():
        raise ValidationError(_("Enter a mobile number. The portal cannot send email at the moment."), code="no_mail")


class MobileField(forms.CharField):
    """``۰۹۱۲ ۳۴۵ ۶۷۸۹`` → ``+989123456789``."""

    def __init__(self, **kwargs):
        kwargs.setdefault("label", _("Mobile number"))
        kwargs.setdefault("help_text", _("For example, 09123456789."))
        kwargs["widget"] = latin_input(inputmode="tel", autocomplete="tel")
        super().__init__(**({"max_length": 30} | kwargs))

    def clean(self, value):
        value = canonical_mobile(super().clean(value)) or ""
        if value:
            check_mobile(value)
            refuse_unreachable(value)
        return value


class IdentifierField(forms.CharField):
    """Either address, as one canonical text."""

    def __init__(self, **kwargs):
        kwargs.setdefault("label", EITHER)
        kwargs.setdefault("widget", latin_input(autocomplete="username", autocapitalize="none", spellcheck="false"))
        super().__init__(**({"max_length": 254} | kwargs))

    def to_python(self, value):
        value = normalise(super().to_python(value) or "", one_line=True)
        return next(iter(canonical(value).values())) or ""


class AnyAddressField(IdentifierField):
    """A valid email address or mobile number, whether or not a message can reach it."""

    def to_python(self, value):
        value = super().to_python(value)
        if value.endswith("@removed.invalid"):  # reserved for accounts and records without an address
            raise forms.ValidationError(_("Enter an email address, or a mobile number such as 09123456789."))
        return canonical_address(value) if value else value


class AddressField(AnyAddressField):
    """Either address, and it must be one that can be written to. ``mail_help``: the help text while no SMS leaves."""

    default_validators = [refuse_unreachable]

    def __init__(self, *, help_text="", mail_help="", **kwargs):
        kwargs.setdefault("label", by_gateway(EITHER, MAIL_ONLY))
        super().__init__(help_text=if_sent_lazy(by_gateway(help_text, mail_help)), **kwargs)


def offers_code(address: str | None) -> bool:
    """Whether a sign-in code is offered for this address. A local portal with only SMS prints its emails."""
    return can_reach(address) or ("@" in (address or "") and settings.PLAIN_HTTP and can_send_sms())


def require_code(address: str) -> None:
    if not offers_code(address):
        refuse_unreachable(address)


class SignInAddressField(AddressField):
    default_validators = [require_code]
    default_error_messages = {
        "no_sms": _("The portal cannot send SMS messages. Sign in with your password, or contact the secretariat."),
        "no_mail": _("The portal cannot send email. Sign in with your password, or contact the secretariat."),
    }


class ContactField(AddressField):
    """Where somebody is reached who needs no account."""

    def __init__(self, **kwargs):
        widget = latin_input(autocomplete="email", autocapitalize="none", spellcheck="false")
        super().__init__(**({"widget": widget} | kwargs))


class CodeField(forms.CharField):
    """A one-time code, in any digits, with or without spaces and dashes."""

    def __init__(self, **kwargs):
        kwargs.setdefault("label", _("Code"))
        widget = latin_input(inputmode="numeric", autocomplete="one-time-code", autofocus=True)
        super().__init__(**({"max_length": 30, "widget": widget} | kwargs))

    def to_python(self, value):
        return to_latin(normalise(super().to_python(value) or "", one_line=True))
