"""The view of a page with one form: it states what a step will do, asks for its input and performs it."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render

from core.admin.pages import REFUSED, frame
from core.forms.errors import refusal_in
from core.forms.reasons import ReasonForm

__all__ = ["PORTAL_PAGE", "ReasonForm", "confirm_step", "refusals_from"]

PORTAL_PAGE = "confirm_step.html"


def confirm_step(
    request: HttpRequest,
    *,
    back: str,
    model: type[Model] | None = None,
    title: object = "",
    consequences: Iterable[object] = (),
    perform: Callable[..., object] = lambda **_data: None,
    save: Callable[[Any], object] | None = None,
    done: object = "",
    form_class: Callable[..., forms.BaseForm] = ReasonForm,
    initial: Mapping[str, Any] | None = None,
    subject: object = "",
    button: object = "",
    check: Callable[[], object] | None = None,
    is_final: bool = False,
    success_url: str | Callable[[Any], str] = "",
    details: str = "",
    context: Mapping[str, Any] | None = None,
    template: str = "admin/confirm_step.html",
) -> HttpResponse:
    """Show the page, or call ``perform(**form.cleaned_data)`` and redirect with the message ``done``.

    ``save(form)`` replaces ``perform`` where the form itself is needed. ``done`` and ``success_url`` may be functions
    of the result, and a result that is a response replaces the redirect.

    The caller checks permissions. A ValidationError from ``perform`` is shown with the input. One from ``check`` is
    shown in place of the form, so that nobody types a reason in vain. ``details`` names a template to show below the
    consequences, which can use ``context``. Admin pages name their ``model``; others pass ``template=PORTAL_PAGE`` or
    their own template.
    """
    arguments: dict[str, Any] = {"initial": initial} if initial else {}
    if request.method == "POST":
        arguments |= {"data": request.POST, "files": request.FILES}
    form = form_class(**arguments)
    refusals = refusals_from(check) if check else []
    if form.is_valid() and not refusals:
        with refusal_in(form, at_fields=True):
            result = save(form) if save else perform(**form.cleaned_data)
            if message := done(result) if callable(done) else done:
                messages.success(request, str(message))
            if isinstance(result, HttpResponse):
                return result
            return redirect(success_url(result) if callable(success_url) else success_url or back)
    page = {
        **(frame(request, model) if model else {}),
        "title": title,
        "subject": subject,
        "consequences": list(consequences),
        "refusals": refusals,
        "form": form,
        "button": button or title,
        "back": back,
        "is_final": is_final,
        "details": details,
        **(context or {}),
    }
    return render(request, template, page, status=REFUSED if form.is_bound else 200)


def refusals_from(check: Callable[[], object]) -> list[tuple[str, str]]:
    """Each message that ``check`` raises, with the URL of its cause if it has one."""
    try:
        check()
    except ValidationError as refusal:
        errors = getattr(refusal, "error_list", [refusal])
        return [(message, getattr(error, "url", "")) for error in errors for message in error.messages]
    return []
