"""What an application begins with: an address for its code, or a phone number if the portal can send none."""

from typing import Any

from django import forms
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.identity import find_account
from accounts.forms.contact_forms import StartForm
from accounts.services.contact_codes import CODE_LIVES
from accounts.views.guards import door
from core.admin.confirmation import refusals_from
from members.models import RegistrationDraft
from members.views.registration.frame import RegistrationRequest
from persian.contacts import mobile_of
from persian.forms import PhoneField
from post.channels import can_send_messages

CODE_ENTERED = "members.code_entered"  # session key: the draft, and until when its code counts as recent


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


def remember_code(request: RegistrationRequest) -> None:
    request.session[CODE_ENTERED] = [door.key_of(request.draft), (timezone.now() + CODE_LIVES).timestamp()]


def needs_fresh_code(request: RegistrationRequest) -> bool:
    """Whether submitting would describe an account to somebody who has only a link, or entered a code long ago."""
    draft = request.draft
    key, until = request.session.get(CODE_ENTERED, ("", 0))
    is_recent = key == door.key_of(draft) and until > timezone.now().timestamp()
    if draft.firm_id or not draft.confirmed_at or is_recent:
        return False
    return bool(refusals_from(lambda: find_account(draft.contact, draft.contact_name, "", for_staff=False)))
