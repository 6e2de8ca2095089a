"""The demo's “Fill in sample details”: valid values that no other record has."""

import secrets

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.utils import translation
from django.utils.translation import gettext as _

from accounts.domain.sample_addresses import DOMAIN
from accounts.views.demo_sign_in import is_demo_request
from council.models import Section
from members.models import Capability, Firm, RegistrationDraft
from members.services.drafts import mark_of, save_step
from members.services.duplicates import possible_duplicates
from members.views.registration.steps import TYPED, bound, typed_for, typed_of
from persian.digits import localised
from persian.identifiers import is_entity_id


def is_asked(request: HttpRequest) -> bool:
    """Raises PermissionDenied outside the demo."""
    if request.POST.get("go") != "sample":
        return False
    if not is_demo_request(request):
        raise PermissionDenied
    return True


def unused_email() -> str:
    return f"applicant-{secrets.token_hex(4)}@{DOMAIN}"


def unused_firm() -> Firm:
    while True:
        number = 10_000 + secrets.randbelow(90_000)
        firm = Firm(licence_number=f"99{number}", contact_phone=f"091000{number}")
        firm.national_id = next(code for digit in range(10) if is_entity_id(code := f"14999{number}{digit}"))
        for name, language in (("name", "fa"), ("name_en", "en")):
            with translation.override(language):
                setattr(firm, name, _("Sample Firm %(number)s") % {"number": localised(number)})
        firm.set_match_keys()
        if not possible_duplicates(firm).exists():
            return firm


def fill_draft(draft: RegistrationDraft) -> None:
    """Fill the empty and invalid fields of every step. Valid values that the visitor entered stay."""
    firm = unused_firm()
    values = {name: getattr(firm, name) for name in ("name", "national_id", "licence_number", "contact_phone")}
    earlier = draft.payload.get(draft.SAMPLE, {})
    made_up = {"values": [*earlier.get("values", []), *values.values()]}
    save_step(draft=draft, step=draft.SAMPLE, typed=made_up, seen=mark_of(earlier))
    values |= {
        "name_en": "" if "name" in draft.payload.get("who", {}) else firm.name_en,
        "legal_kind": Firm.LegalKind.COMPANY,
        "sections": list(Section.objects.values_list("order", flat=True)[:1]),
        "capabilities": list(Capability.objects.filter(children=None).values_list("key", flat=True)[:1]),
        "about": _("A sample firm, registered to try the demo."),
        "size": Firm.Size.SMALL,
        "city": _("Sample City"),
        "contact_person": _("Sample Applicant"),
        "wants_requests": "yes",
        "listing": "all",
    }
    for step in TYPED:
        examples = typed_for(step, values)
        entered = typed_of(draft, step)
        errors = bound(step, examples | entered, draft).errors
        typed = examples | {name: value for name, value in entered.items() if name not in errors}
        save_step(draft=draft, step=step.key, typed=typed, seen=mark_of(draft.payload.get(step.key)))
