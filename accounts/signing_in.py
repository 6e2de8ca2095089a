"""Signing in begins with the address. A code goes there, unless the person chooses their password."""

from typing import Any

from allauth.account.utils import perform_login
from allauth.account.views import LoginView
from allauth.mfa.base.views import AuthenticateView
from allauth.mfa.models import Authenticator
from allauth.mfa.utils import is_mfa_enabled
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from accounts.demo_sign_in import offered_accounts


class SignInView(LoginView):
    """Asks for a password whether or not the address has an account."""

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "sample_account" in request.POST:
            return self.sign_in_sample(request.POST["sample_account"])
        if "password" in request.POST:
            return super().post(request, *args, **kwargs)
        form = self.get_form_class()(request=request, initial={"login": request.POST.get("login", "")})
        form.ask_password()
        return self.render_to_response(self.get_context_data(form=form, by_password=True))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context_data(sample_accounts=offered_accounts(self.request), **kwargs)
        if context["sample_accounts"]:  # the focus would scroll the page past them
            context["form"].fields["login"].widget.attrs.pop("autofocus", None)
        return context

    def sign_in_sample(self, key: str) -> HttpResponse:
        """An account that may not open the admin goes to its own page instead."""
        user = next((account.user for account in offered_accounts(self.request) if account.key == key), None)
        if user is None:
            raise PermissionDenied
        target = self.get_success_url()
        if target and not user.is_staff and target.startswith(reverse("admin:index")):
            target = reverse("accounts:home")
        return perform_login(self.request, user, redirect_url=target)


class SecondFactorView(AuthenticateView):
    """Offers a passkey only to users who have one, unlike allauth."""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        if not is_mfa_enabled(self.stage.login.user, [Authenticator.Type.WEBAUTHN]):
            self.webauthn_form = None
        return super().get_context_data(**kwargs)
