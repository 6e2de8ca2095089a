"""The form that asks which of a firm's contact details are to be erased."""

from typing import Any

from django.utils.translation import gettext as _

from accounts.forms.contact_erasure import ContactErasureForm
from members.models import Firm
from members.services.contact_erasure import find_details
from persian.direction import contact, isolate


def contact_erasure_form(*, firm: Firm, **posted: Any) -> ContactErasureForm:
    labels = {}
    for detail, field in find_details(firm).items():
        shown = isolate(detail) if field == "contact_person" else contact(detail)
        is_current = detail == getattr(firm, field)
        labels[detail] = _("%(detail)s (in use now)") % {"detail": shown} if is_current else shown
    return ContactErasureForm(labels=labels, **posted)
