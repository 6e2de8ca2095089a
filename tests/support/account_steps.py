"""Editing, inviting and signing in to an account, through the pages."""

from django.test import Client
from django.urls import reverse

from accounts.domain.verified_addresses import proved_addresses
from accounts.models import User
from tests.accounts.codes import code_sent_to
from tests.support import build
from tests.support.forms import submit_form


def edit(office, user, values):
    page = submit_form(office, reverse("admin:accounts_user_change", args=[user.pk]), values)
    page.accepted()
    user.refresh_from_db()
    return page


def sign_in(address, password=build.PASSWORD):
    form = {"login": address, "password": password}
    return Client().post(reverse("accounts:login"), form, follow=True)


def is_signed_in(response):
    return "_auth_user_id" in response.client.session


def enter_code(response, address):
    return response.client.post(response.request["PATH_INFO"], {"code": code_sent_to(address)}, follow=True)


def sign_in_by_code(address):
    return enter_code(Client().post(reverse("account_request_login_code"), {"login": address}, follow=True), address)


def verified(user):
    return proved_addresses(User.objects.get(pk=user.pk))


def activate(link):
    return submit_form(Client(), link, button="Activate my account")


def copied_link(office, user):
    url = reverse("admin:accounts_user_invitation", args=[user.pk])
    return submit_form(office, url, button="Show the link").response.context["link"]


def resend(office, user):
    office.post(reverse("admin:accounts_user_changelist"), {"action": "invite_again", "_selected_action": user.pk})
