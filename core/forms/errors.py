"""Context managers that show a service's ``ValidationError`` as a form error or a flash message."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest

REFUSED_REASON = "refused_reason"  # session key: the action's path and the typed reason


def add_refusal(form: BaseForm, refusal: ValidationError) -> None:
    """Show each error at the field that it names, or above the form if there is no such field.

    A form's ``error_fields`` maps the service's names to its own, where they differ.
    """
    for name, errors in refusal.update_error_dict({}).items():
        field = getattr(form, "error_fields", {}).get(name, name)
        form.add_error(field if field in form.fields else None, ValidationError(errors))


@contextmanager
def refusal_in(form: BaseForm, *, at_fields: bool = False) -> Iterator[None]:
    """Add a ValidationError raised in the block to the form: above it, or ``at_fields`` as ``add_refusal`` does."""
    try:
        yield
    except ValidationError as refusal:
        add_refusal(form, refusal if at_fields else ValidationError(refusal.messages))


@contextmanager
def refusal_told(request: HttpRequest) -> Iterator[None]:
    """Show a ValidationError as messages on the next page, and save the typed reason in the session."""
    try:
        yield
    except ValidationError as refusal:
        for message in refusal.messages:
            messages.error(request, message)
        if why := request.POST.get("why"):
            request.session[REFUSED_REASON] = [request.path, why]


def refused_reason(request: HttpRequest, action: str = "") -> str:
    """Pop the reason typed for the rejected ``action``, to refill its input."""
    if "why" in request.POST:
        return request.POST["why"]
    path, why = request.session.get(REFUSED_REASON, ("", ""))
    if path != (action or request.path):
        return ""
    del request.session[REFUSED_REASON]
    return why
