"""An edit under Users does not hand an account to another person."""

import importlib
from types import SimpleNamespace

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.apps import apps
from django.contrib.auth.models import Group
from django.db import connection
from django.urls import reverse

from accounts.domain.roles import FACILITATOR
from accounts.models import User
from accounts.registries.personal_data import pseudonymise_user
from accounts.services import open_account
from filing.models import StateChange
from tests.accounts.codes import letters_to
from tests.support import build
from tests.support.account_steps import activate, edit
from tests.support.forms import submit_form
from tests.support.succession import EMAIL, MOBILE, Office, activation_link, answer, choices, has_session

pytestmark = pytest.mark.usefixtures("english", "cluster")
TYPO = "typo@office.example"


@pytest.fixture
def office():
    return Office()


@pytest.mark.parametrize("other_address", [{}, {"mobile": MOBILE}])
def test_renaming_a_used_account_asks(no_messages, other_address):
    office = Office(**other_address)

    page = answer(office.edit_reza(full_name="Mina"), "no")
    assert "Each person needs their own account" in page.text
    assert office.holder.full_name == "Reza"

    answer(page, "yes", full_name="Reza Karimi").accepted()
    assert office.holder.full_name == "Reza Karimi"
    assert office.holder.former_names == ["Reza"]
    assert pseudonymise_user(user=office.reza, by=office.clerk).former_names == []


def test_an_unused_account_is_renamed_at_once(office):
    user = open_account(identifier=TYPO, full_name="Mona", is_proved=False)

    edit(office.admin, user, {"full_name": "Mina"})

    assert user.full_name == "Mina"


def test_a_role_for_an_account_that_has_left_asks(office):
    office.remove_reza()
    assert not choices(office.edit_reza(language="fa"))

    page = office.edit_reza(groups=[Group.objects.get(name=FACILITATOR).pk])
    assert not office.holder.is_staff
    answer(page, "yes").accepted()
    assert office.holder.is_staff


def test_transferring_a_role_to_it_asks(office, facilitator):
    office.remove_reza()
    TOTP.activate(office.reza, generate_totp_secret())
    url = reverse("admin:handover_roles", query={"leaving": facilitator.email, "arriving": EMAIL})

    page = answer(submit_form(office.admin, url, {"groups": [FACILITATOR], "sure": "on"}), "no")
    assert not office.holder.is_staff
    answer(page, "yes").accepted()
    assert office.holder.is_staff


def test_adding_a_user_at_a_taken_address_leads_to_its_account(office):
    page = submit_form(office.admin, reverse("admin:accounts_user_add"), {"full_name": "Mina", "email": EMAIL.upper()})

    assert "already on the account of Reza" in page.text
    assert "href" not in page.text
    assert reverse("admin:accounts_user_change", args=[office.reza.pk]) in page.links


def test_a_link_to_a_mistyped_address_asks_for_the_second_factor(office):
    TOTP.activate(office.reza, generate_totp_secret())
    assert f"to Reza at {TYPO}" in office.edit_reza(email=TYPO).text

    page = activate(activation_link(TYPO))

    assert page.url == reverse("mfa_authenticate")
    assert not has_session(page.browser.client)
    assert Authenticator.objects.filter(user=office.reza).exists()


def test_correcting_the_address_signs_the_stranger_out(office):
    office.edit_reza(email=TYPO)
    stranger = activate(activation_link(TYPO)).browser.client
    assert has_session(stranger)

    office.edit_reza(email=EMAIL)

    assert not has_session(stranger)


def test_changing_ones_own_address_keeps_the_session(office):
    User.objects.filter(pk=office.reza.pk).update(is_staff=True, is_superuser=True)

    edit(office.his_session, office.reza, {"email": TYPO})

    assert has_session(office.his_session)


def test_an_unverified_mobile_is_told_to_try_the_email(office, client):
    office.edit_reza(mobile=MOBILE)

    client.post(reverse("account_request_login_code"), {"login": MOBILE})

    assert "try your email first" in letters_to(MOBILE).last().body


@pytest.mark.engines
def test_the_migration_takes_the_last_closing_from_the_audit_log(office):
    for is_active in (None, "on", None):
        edit(office.admin, office.reza, {"is_active": is_active})
    unlogged = build.user(is_active=False)
    User.objects.update(closed_at=None)

    migration = importlib.import_module("accounts.migrations.0015_closed_at_and_former_names")
    migration.fill_closing_times(apps, SimpleNamespace(connection=connection))

    assert office.holder.closed_at == StateChange.objects.filter(new="account closed").latest("pk").at
    assert set(User.objects.exclude(closed_at=None)) == {office.reza, unlogged}
