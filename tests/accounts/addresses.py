"""Changing an address as a person does it, on the pages of the account. The client has just signed in by password."""

from django.urls import reverse

from tests.accounts.codes import code_sent_to
from tests.support.build import PASSWORD


def sign_in(client, user):
    client.post(reverse("account_login"), {"login": user.get_username(), "password": PASSWORD})


def change_email(client, new):
    asked = client.post(reverse("account_email"), {"email": new, "action_add": ""})
    return client.post(asked.url, {"code": code_sent_to(new)})


def change_mobile(client, new):
    asked = client.post(reverse("account_change_phone"), {"phone": new})
    return client.post(asked.url, {"code": code_sent_to(new)})
