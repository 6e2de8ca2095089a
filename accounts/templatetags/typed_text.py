"""``{% typed_text %}``: what was typed into a form that could not be saved."""

from typing import Any

from django import template
from django.forms import BaseForm

from accounts.views.guards.closed_forms import typed_values

register = template.Library()


@register.inclusion_tag("accounts/typed_text.html", takes_context=True)
def typed_text(context: template.Context, form: BaseForm | None = None) -> dict[str, Any]:
    """Renders nothing on a GET, or for a post that did not pass the CSRF check and so may come from another site."""
    request = context.get("request")
    if request is None or not getattr(request, "csrf_processing_done", False):
        return {}
    return {"values": typed_values(request, form)}
