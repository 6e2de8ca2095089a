"""The answer to a market form whose request, bid or case closed while somebody was typing."""

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _

from accounts.views.guards.closed_forms import closed_form
from core.admin.pages import REFUSED


def closed_page(request: HttpRequest, form: BaseForm, back: str) -> HttpResponse:
    """Gives the service's refusal as the reason. A form with errors of its own has not reached the service."""
    reason = " ".join(map(str, form.non_field_errors())) or _("This step is no longer possible. Nothing was saved.")
    return closed_form(request, reason, back=back, form=form, status=REFUSED)
