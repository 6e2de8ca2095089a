"""The account's own pages. allauth's stand below the same ``accounts/`` under names that it looks up itself; the rooms
say ``accounts:login`` and ``accounts:logout``."""

from allauth.account import views as allauth
from allauth.account.views import logout
from django.urls import path
from django.views.decorators.http import require_POST

from accounts.views import digest_views
from accounts.views.account import views
from accounts.views.kept.views import kept_form
from accounts.views.sign_in.late_codes import explained
from accounts.views.sign_in.signing_in import SecondFactorView, SignInView

app_name = "accounts"
urlpatterns = [
    path("accounts/", views.account_home, name="home"),
    path("accounts/name/", views.account_name, name="name"),
    path("accounts/digest/", digest_views.digest_settings, name="digest"),
    path("accounts/digest/stop/<str:token>/", digest_views.digest_stop, name="digest_stop"),
    path("accounts/demo-messages/", views.demo_messages, name="demo_messages"),
    path("accounts/kept/<slug:key>/", kept_form, name="kept_form"),
    path("accounts/invitation/<str:token>/", views.account_invitation, name="invitation"),
    path("accounts/login/", SignInView.as_view(), name="login"),
    path("accounts/logout/", require_POST(logout), name="logout"),
]

# allauth's pages for a code, at their own addresses and names; ``cluster_portal/urls.py`` puts them before its own.
code_pages = [
    path("login/code/confirm/", explained(allauth.confirm_login_code), name="account_confirm_login_code"),
    path("confirm-email/", explained(allauth.email_verification_sent), name="account_email_verification_sent"),
    path("2fa/authenticate/", SecondFactorView.as_view(), name="mfa_authenticate"),
    path("phone/verify/", explained(allauth.verify_phone), name="account_verify_phone"),
    path(
        "password/reset/confirm/",
        explained(allauth.confirm_password_reset_code, "account_reset_password"),
        name="account_confirm_password_reset_code",
    ),
    path(
        "reauthenticate/code/confirm/",
        explained(allauth.confirm_reauthentication_code),
        name="account_confirm_reauthentication_code",
    ),
]
