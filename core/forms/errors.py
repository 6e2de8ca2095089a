"""Context managers that show a service's ``ValidationError`` as a form error or a flash message."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest

REFUSED_REASON = "refused_reason"  # session key: the action's path and the typed reason


@contextmanager
def refusal_in(form: BaseForm, *, at_fields: bool = False) -> Iterator[None]:
    """Add a ValidationError raised in the block to the form.

    With ``at_fields``, errors go to the fields that they name, if the form has all of them.
    """
    try:
        yield
    except ValidationError as refusal:
        is_known = at_fields and set(getattr(refusal, "error_dict", ())) <= set(form.fields)
        form.add_error(None, refusal if is_known else refusal.messages)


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
