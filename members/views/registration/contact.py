"""What an application begins with: an address for its code, or a phone number if the portal can send none."""

from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.identity import find_account
from accounts.forms.contact_forms import StartForm
from accounts.services.contact_codes import CODE_LIVES
from core.admin.confirmation import refusals_from
from members.models import RegistrationDraft
from persian.contacts import mobile_of
from persian.forms import PhoneField
from post.channels import can_send_messages


class PhoneForm(forms.Form):
    use_required_attribute = False

    contact = PhoneField(
        label=_("Phone"), max_length=30, help_text=_("The secretariat will call this number about your application.")
    )

    def clean_contact(self) -> str:
        phone: str = self.cleaned_data["contact"]
        return mobile_of(phone) or phone


def contact_form(data: Any) -> forms.Form:
    return StartForm(data) if can_send_messages() else PhoneForm(data)


def lacks_code(draft: RegistrationDraft) -> bool:
    """Whether the draft began with a phone number alone, and email or SMS has been set up since."""
    return can_send_messages() and not (draft.confirmed_at or draft.code_sent_at or "@" in draft.contact)


def needs_fresh_code(draft: RegistrationDraft, full_name: str) -> bool:
    """Whether submitting would describe an account to somebody who may have lost its address since verifying it."""
    if draft.firm_id or not draft.confirmed_at or draft.confirmed_at > timezone.now() - CODE_LIVES:
        return False
    return bool(refusals_from(lambda: find_account(draft.contact, full_name, "", for_staff=False)))
