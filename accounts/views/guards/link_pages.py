"""The view decorator for personal links, and the page that says why one does not open."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.cache import add_never_cache_headers
from django.utils.translation import gettext as _

from accounts.domain.links import codes
from accounts.domain.links.personal import LinkRefusedError, PersonalLink, Refusal
from accounts.forms.contact_forms import CodeForm, StartForm
from accounts.views.guards.throttle import STRANGERS, Throttle, too_many
from post.channels import can_send_messages

View = Callable[..., HttpResponse]
STEP = "identify_step"
PREFIX = "identify"
STATUS = {Refusal.INVALID: 404, Refusal.GONE: 404, Refusal.EXPIRED: 410}
throttle = Throttle("links", {"begin": STRANGERS["begin"], "code": "300/10m/ip,5/10m/key,20/d/key"})


def link_view(link: PersonalLink) -> Callable[[View], View]:
    """For a view whose URL has a ``token``: it is called with the ``OpenedLink`` in its place, and never cached."""

    def decorate(view: View) -> View:
        @wraps(view)
        def respond(request: HttpRequest, token: str, **kwargs: Any) -> HttpResponse:
            try:
                opened = link.open(token, request)
            except LinkRefusedError as refused:
                return refusal_page(request, refused)
            if STEP in request.POST:  # the code was submitted twice; this is no answer to the view's own form
                return redirect(request.get_full_path())
            response = view(request, opened, **kwargs)
            add_never_cache_headers(response)
            return response

        return respond

    return decorate


def refusal_page(request: HttpRequest, refused: LinkRefusedError) -> HttpResponse:
    """Says why, offers sign-in, and shows what was typed. A link that names nobody also offers a code."""
    context: dict[str, Any] = {"reason": refused.text, "is_identifying": STEP in request.POST}
    context["leads_back"] = refused.reason not in (Refusal.INVALID, Refusal.GONE)
    context["is_closed"] = refused.reason == Refusal.CLOSED
    if refused.reason == Refusal.UNNAMED and can_send_messages():
        step = request.POST.get(STEP)
        address_form = StartForm(request.POST if step == "address" else None, prefix=PREFIX)
        address_form.fields["contact"].help_text = _("The email or mobile number where you received the message.")
        code_form = CodeForm(request.POST if step == "code" else None, prefix=PREFIX)
        if response := identify(request, refused, address_form, code_form):
            return response
        context |= {"address_form": address_form, "code_form": code_form, "pending": codes.pending_address(request)}
    response = render(request, "accounts/link_refused.html", context, status=STATUS.get(refused.reason, 403))
    add_never_cache_headers(response)
    return response


def identify(
    request: HttpRequest, refused: LinkRefusedError, address_form: StartForm, code_form: CodeForm
) -> HttpResponse | None:
    """Handle whichever of the two forms was submitted; None if the page is to be shown."""
    if address_form.is_valid():
        address = address_form.cleaned_data["contact"]
        return request_code(request, address, is_entitled=any(holder.address == address for holder in refused.holders))
    return check_code(request, code_form)


def request_code(request: HttpRequest, address: str, *, is_entitled: bool) -> HttpResponse:
    """Send a code, within the rate limit, and reload the page."""
    if not throttle.may(request, "begin", key=address):
        return too_many(request)
    codes.send_code(request, address, is_entitled=is_entitled)
    return redirect(request.get_full_path())


def check_code(request: HttpRequest, code_form: CodeForm) -> HttpResponse | None:
    """Reload the page after the right code; None if the form is to be shown."""
    if code_form.is_valid():
        if not (address := codes.pending_address(request)):
            code_form.add_error("code", _("This code is no longer valid. Request a new one."))
        elif not throttle.may(request, "code", key=address):
            return too_many(request)
        elif codes.verify(request, code_form.cleaned_data["code"] or ""):
            return redirect(request.get_full_path())
        else:
            code_form.add_error("code", _("Incorrect code."))
    return None
