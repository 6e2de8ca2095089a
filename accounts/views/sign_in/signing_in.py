"""Signing in begins with the address. A code goes there, unless the person chooses their password."""

from typing import Any

from allauth.account.views import LoginView
from allauth.mfa.base.views import AuthenticateView
from allauth.mfa.models import Authenticator
from allauth.mfa.utils import is_mfa_enabled
from django.conf import settings
from django.http import HttpRequest, HttpResponse

from accounts.views.demo_roles import switch_role
from accounts.views.demo_sign_in import offered_accounts
from post.channels import can_send_messages


class SignInView(LoginView):
    """Asks for a password whether or not the address has an account."""

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "sample_account" in request.POST:  # before allauth turns away a user who is signed in
            return switch_role(request, request.POST["sample_account"], request.POST.get("next", ""))
        return super().dispatch(request, *args, **kwargs)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "password" in request.POST:
            return super().post(request, *args, **kwargs)
        form = self.get_form_class()(request=request, initial={"login": request.POST.get("login", "")})
        form.ask_password()
        return self.render_to_response(self.get_context_data(form=form, by_password=True))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context_data(sample_accounts=offered_accounts(self.request), **kwargs)
        if context["sample_accounts"]:  # the focus would scroll the page past them
            context["form"].fields["login"].widget.attrs.pop("autofocus", None)
        elif settings.DEBUG or not can_send_messages():  # runserver has no worker to send a code
            context["by_password"] = True
        return context


class SecondFactorView(AuthenticateView):
    """Offers a passkey only to users who have one, unlike allauth."""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        if not is_mfa_enabled(self.stage.login.user, [Authenticator.Type.WEBAUTHN]):
            self.webauthn_form = None
        return super().get_context_data(**kwargs)
