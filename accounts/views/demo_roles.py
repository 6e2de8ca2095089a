"""Switching between the demo's roles."""

from copy import copy
from dataclasses import dataclass
from http import HTTPStatus
from urllib.parse import unquote, urljoin, urlsplit

from allauth.account.utils import perform_login
from django.apps import apps
from django.conf import settings
from django.contrib.auth import logout
from django.core.exceptions import BadRequest, PermissionDenied, SuspiciousOperation
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.urls import resolve
from django.utils.encoding import iri_to_uri
from django.utils.functional import Promise
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from accounts.registries.waiting import landing_for
from accounts.views.demo_sign_in import is_demo_request, offered_accounts
from accounts.views.kept.middleware import leads_to_sign_in

VISITOR = "visitor"
MAX_REDIRECTS = 3
RECIPIENTS = ("accounts.User", "members.Firm", "trainings.Learner", "ideas.Idea")


@dataclass(frozen=True)
class RoleChoice:
    role: str | Promise
    description: str | Promise
    is_current: bool


def role_choices(request: HttpRequest) -> dict[str, RoleChoice]:
    """The visitor and the sample accounts, by the key that ``switch_role`` takes."""
    choices = {VISITOR: RoleChoice(_("Visitor"), _("Reads the public pages"), not request.user.is_authenticated)}
    for account in offered_accounts(request):
        choices[account.key] = RoleChoice(account.role, account.description, account.user == request.user)
    return choices


def switch_role(request: HttpRequest, role: str, target: str) -> HttpResponse:
    """Sign in as ``role`` and go to ``target``, or to the role's own first page if it may not open that.

    Raises PermissionDenied outside the demo, and for a role that is not offered.
    """
    user = next((account.user for account in offered_accounts(request) if account.key == role), None)
    if user is None and not (role == VISITOR and is_demo_request(request)):
        raise PermissionDenied
    logout(request)
    set_sample_language(get_language() or settings.LANGUAGE_CODE)
    response: HttpResponse = redirect("reports:home")
    if user:
        user.refresh_from_db(fields=["language"])
        response = perform_login(request, user)
        if not request.user.is_authenticated:  # the account has been given a second factor
            return response
        response["Location"] = landing_for(user)
    url = iri_to_uri(target)
    if can_open(request, url):
        response["Location"] = url
    return response


def set_sample_language(language: str) -> None:
    """Have sample accounts, firms and learners get their messages in the language that the demo is tried in."""
    for label in RECIPIENTS:
        apps.get_model(label).objects.filter(is_sample=True).exclude(language=language).update(language=language)


def can_open(request: HttpRequest, url: str) -> bool:
    """Whether the user gets a page at this local URL. Only its view knows, so the view is called."""
    for _hop in range(MAX_REDIRECTS):
        if not url_has_allowed_host_and_scheme(url, allowed_hosts=None):
            return False
        try:
            response = get_page(request, url)
        except BadRequest, Http404, PermissionDenied, SuspiciousOperation:
            return False
        if "Location" not in response or leads_to_sign_in(response):
            return response.status_code == HTTPStatus.OK
        url = urljoin(url, response["Location"])
    return False


def get_page(request: HttpRequest, url: str) -> HttpResponse:
    parts = urlsplit(url)
    probe = copy(request)
    probe.method = "GET"
    probe.GET = QueryDict(parts.query)
    probe.POST = QueryDict()
    probe.META = request.META | {"QUERY_STRING": parts.query}
    probe.path = probe.path_info = unquote(parts.path)
    probe.resolver_match = match = resolve(probe.path)
    response: HttpResponse = match.func(probe, *match.args, **match.kwargs)
    return response
