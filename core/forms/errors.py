"""Context managers that show a service's ``ValidationError`` as a form error or a flash message."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest

REFUSED_REASON = "refused_reason"  # in the session: where the step went, and the words


@contextmanager
def refusal_in(form: BaseForm, *, at_fields: bool = False) -> Iterator[None]:
    """In the form, whose page is shown again with all that was typed.

    ``at_fields``: at those that the refusal names, if the form has them all.
    """
    try:
        yield
    except ValidationError as refusal:
        is_known = at_fields and set(getattr(refusal, "error_dict", ())) <= set(form.fields)
        form.add_error(None, refusal if is_known else refusal.messages)


@contextmanager
def refusal_told(request: HttpRequest) -> Iterator[None]:
    """On the next page; nothing was typed, or the reason alone, and that stands in its box there."""
    try:
        yield
    except ValidationError as refusal:
        for message in refusal.messages:
            messages.error(request, message)
        if why := request.POST.get("why"):
            request.session[REFUSED_REASON] = [request.path, why]


def refused_reason(request: HttpRequest, action: str = "") -> str:
    """What was typed as the reason of the step at ``action``, when that was refused: for its box, once."""
    if "why" in request.POST:
        return request.POST["why"]
    path, why = request.session.get(REFUSED_REASON, ("", ""))
    if path != (action or request.path):
        return ""
    del request.session[REFUSED_REASON]
    return why
