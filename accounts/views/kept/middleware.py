"""Catches the forms that are refused because nobody is signed in."""

from collections.abc import Callable
from urllib.parse import urlsplit

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import Resolver404, resolve, reverse
from django.utils.http import urlencode

from accounts.views.kept import forms

SIGN_IN = {"account_login", "accounts:login", "admin:login"}
HIDDEN = {403, 404}  # may succeed after sign-in


class KeptFormMiddleware:
    """Acts only on POST. Views marked ``keeps_typed`` preserve input themselves."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if request.method != "POST":
            return response
        if is_shut_out(request, response):
            return ask_to_sign_in(request) or response
        key = request.POST.get(forms.KEY)
        if key and response.status_code not in HIDDEN and response.status_code < 500 and request.user.is_authenticated:
            forms.drop(request.user.pk, key)
        return response


def is_shut_out(request: HttpRequest, response: HttpResponse) -> bool:
    """Whether a user's form was rejected because they are signed out. Scripts handle their own requests."""
    if request.headers.get("Sec-Fetch-Mode", "navigate") != "navigate" or forms.SENDER not in request.POST:
        return False
    if getattr(getattr(request.resolver_match, "func", None), "keeps_typed", False):
        return False
    return (response.status_code in HIDDEN or leads_to_sign_in(response)) and not request.user.is_authenticated


def leads_to_sign_in(response: HttpResponse) -> bool:
    if response.status_code != HttpResponseRedirect.status_code:
        return False
    try:
        return resolve(urlsplit(response.headers["Location"]).path).view_name in SIGN_IN
    except Resolver404:
        return False


def ask_to_sign_in(request: HttpRequest) -> HttpResponse | None:
    """Save the form and redirect to it through sign-in. None if there is nothing to save."""
    sender = forms.sender_of(request.POST)
    form = forms.read_form(request)
    if sender is None or form is None:
        return None
    forms.keep(form, sender)
    address = reverse("accounts:kept_form", args=[form.key])
    return HttpResponseRedirect(f"{reverse('accounts:login')}?{urlencode({'next': address})}")
