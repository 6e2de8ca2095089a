"""Where people land after signing in, and what they change of their own account."""

import re

from allauth.account.utils import perform_login
from allauth.mfa.models import Authenticator
from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.domain.access import can_open_admin
from accounts.domain.verified_addresses import can_get_code
from accounts.forms.own_form import OwnNameForm
from accounts.notifications import invitations
from accounts.registries.start import groups_for
from accounts.registries.waiting import landing_for
from accounts.services import describe_oneself
from accounts.services.sessions import begin_session
from accounts.views.demo_sign_in import is_demo_request
from accounts.views.sign_in import known_browsers
from core.admin.pages import REFUSED, read_or_write
from post import printed


def second_factors(user):
    """Lazy, so that a page without the settings does not query them."""
    return Authenticator.objects.filter(user=user).values_list("type", flat=True)


@require_safe
def account_home(request):
    """Who is not signed in comes back from there as from any sign-in: staff to their desk."""
    if not request.user.is_authenticated:
        return redirect("accounts:login")
    groups = groups_for(request.user)
    context = {
        "factors": second_factors(request.user),
        "has_tabs": any(group.place and group.place.navigation for group in groups),
        "sample": any(group.place and group.place.is_sample for group in groups),
        "groups": groups,
        "only_place": groups[0].place if len(groups) == 1 else None,
        "desk": landing_for(request.user) if can_open_admin(request.user) else "",
    }
    return render(request, "accounts/home.html", context)


@read_or_write
@login_required
def account_name(request):
    """One's own name, and the language of one's letters."""
    user = request.user
    known = {"full_name": user.full_name, "language": user.language}
    form = OwnNameForm(request.POST if request.method == "POST" else None, initial=known)
    if request.method == "POST" and form.is_valid():
        describe_oneself(user=user, **form.cleaned_data)
        messages.success(request, _("Saved."))
        return redirect("accounts:home")
    return render(request, "accounts/name.html", {"form": form}, status=REFUSED if form.errors else 200)


@read_or_write
def account_invitation(request, token):
    """The page behind the link of an invitation. Only the button opens the account: mail programs look at links too."""
    user = invitations.accept(token) if request.method == "POST" else None
    if user is not None:
        home = reverse("admin:index" if can_open_admin(user) else "accounts:home")
        target = home if can_get_code(user) else reverse("account_set_password", query={"next": home})
        if second_factors(user):
            return perform_login(request, user, redirect_url=target)  # asks for the second factor
        begin_session(request, user)
        response = redirect(target)
        known_browsers.remember(request, response, user)
        return response
    person, address = invitations.find_invited(token) or (None, "")
    context = {"person": person, "address": address}
    return render(request, "accounts/invitation.html", context, status=200 if person else 410)


@never_cache
@require_safe
def demo_messages(request: HttpRequest) -> HttpResponse:
    if not is_demo_request(request):
        raise Http404
    links = re.compile(rf"({re.escape(settings.SITE_URL)}/\S*)")
    rows = [(message, links.split(message.body)) for message in printed.latest()]
    return render(request, "accounts/demo_messages.html", {"rows": rows, "sample": False})
