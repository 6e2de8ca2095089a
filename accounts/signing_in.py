"""Signing in begins with the address. A code goes there, unless the person chooses their password."""

from typing import Any

from allauth.account.views import LoginView
from allauth.mfa.base.views import AuthenticateView
from allauth.mfa.models import Authenticator
from allauth.mfa.utils import is_mfa_enabled
from django.http import HttpRequest, HttpResponse


class SignInView(LoginView):
    """An address that comes without a password is asked for one, whether anybody knows it or not."""

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "password" in request.POST:
            return super().post(request, *args, **kwargs)
        form = self.get_form_class()(request=request, initial={"login": request.POST.get("login", "")})
        form.ask_password()
        return self.render_to_response(self.get_context_data(form=form, by_password=True))


class SecondFactorView(AuthenticateView):
    """allauth offers a passkey to everybody; here only to who has one."""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        if not is_mfa_enabled(self.stage.login.user, [Authenticator.Type.WEBAUTHN]):
            self.webauthn_form = None
        return super().get_context_data(**kwargs)
