"""An edit under Users does not hand an account to another person."""

import importlib
from types import SimpleNamespace

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.apps import apps
from django.contrib.auth.models import Group, Permission
from django.db import connection
from django.urls import reverse

from accounts.domain.roles import FACILITATOR
from accounts.models import User, placeholder_address
from accounts.notifications.invitations import tell_appointed
from accounts.registries.personal_data import addresses_of, pseudonymise_user
from accounts.services import describe_oneself, open_account
from filing.models import StateChange
from tests.accounts.codes import letters_to
from tests.support import build
from tests.support.account_steps import activate, edit, is_signed_in, sign_in
from tests.support.forms import submit_form
from tests.support.succession import (
    EMAIL,
    MOBILE,
    Office,
    activation_link,
    answer,
    choices,
    has_access,
    has_session,
    open_page,
)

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


def test_an_unused_account_is_renamed_at_once_until_it_is_invited(office):
    user = open_account(identifier=TYPO, full_name="Mona", is_proved=False)

    edit(office.admin, user, {"full_name": "Mina"})

    assert user.full_name == "Mina"
    tell_appointed(user, lambda: "Welcome.")
    assert choices(
        submit_form(office.admin, reverse("admin:accounts_user_change", args=[user.pk]), {"full_name": "Ali"})
    )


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

    migration = importlib.import_module("accounts.migrations.0015_account_history")
    migration.fill_closing_times(apps, SimpleNamespace(connection=connection))

    assert office.holder.closed_at == StateChange.objects.filter(new="account closed").latest("pk").at
    assert set(User.objects.exclude(closed_at=None)) == {office.reza, unlogged}


@pytest.mark.parametrize(("activated_by", "factors"), [("owner", 2), ("stranger", 1)])
def test_the_correction_asks_who_set_a_new_second_factor(office, activated_by, factors):
    TOTP.activate(office.reza, generate_totp_secret())
    office.edit_reza(email=TYPO)
    activate(activation_link(TYPO))
    Authenticator.objects.create(user=office.reza, type=Authenticator.Type.WEBAUTHN, data={})
    office.edit_reza(language="fa").accepted()

    page = office.edit_reza(email=EMAIL)
    assert "Did the right person activate" in page.text
    assert office.holder is None
    page.form("activated_by").submit({"activated_by": activated_by}).accepted()

    assert Authenticator.objects.filter(user=office.holder).count() == factors


def test_a_strangers_password_goes_where_no_link_would_discard_it(office, settings):
    settings.SMS_GATEWAY = ""
    office.edit_reza(email=TYPO)
    stranger = activate(activation_link(TYPO)).browser.client
    password = "the stranger's long phrase"
    submit_form(stranger, reverse("account_set_password"), {"password1": password, "password2": password}).accepted()

    page = office.edit_reza(email="", mobile=MOBILE).form("activated_by").submit({"activated_by": "stranger"})

    assert "can set their password" in page.text
    assert not is_signed_in(sign_in(MOBILE, password))


def test_reopening_an_account_does_not_revive_its_sessions(office):
    for is_active in (None, "on"):
        edit(office.admin, office.reza, {"is_active": is_active})

    assert not has_session(office.his_session)


def test_a_deleted_address_is_reported_to_the_other_one():
    office = Office(mobile=MOBILE)

    edit(office.admin, office.reza, {"email": ""})

    assert not letters_to(EMAIL)
    assert "was removed from your account" in letters_to(MOBILE).get().body


def test_nobody_signs_up_with_a_placeholder(office, client):
    address = placeholder_address(office.reza.pk)

    client.post(reverse("account_signup"), {"full_name": "Sara", "login": address.upper(), "password1": build.PASSWORD})

    assert User.objects.find(address) is None


@pytest.mark.parametrize("model", ["seat", "seatelection"])
def test_seating_a_renamed_account_asks(office, model):
    User.objects.filter(pk=office.reza.pk).update(is_staff=True)
    describe_oneself(user=office.reza, full_name="Mina", language="en")
    values = {"person": "Mina", "role": "actor", "user": office.reza.pk}
    values |= {"decision": build.decision().pk} if model == "seatelection" else {"valid_from": "1403/01/01"}

    page = submit_form(office.admin, reverse(f"admin:council_{model}_add"), values)
    assert "Its former names: Reza" in page.text
    answer(answer(page, "no"), "yes").accepted()

    row = apps.get_model("council", model).objects.get(user=office.reza)
    assert "same person" not in open_page(office.admin, reverse(f"admin:council_{model}_change", args=[row.pk])).text


def test_restoring_a_renamed_representative_asks(office):
    office.remove_reza()
    describe_oneself(user=office.reza, full_name="Mina", language="en")
    url = reverse("admin:members_representative", args=[office.firm.representatives.get().pk, "restore"])

    page = answer(submit_form(office.admin, url, {"reason": "She is back."}), "no")
    assert not has_access(office.reza)
    answer(page, "yes").accepted()
    assert has_access(office.reza)


def test_readers_see_no_question(office, client):
    reader = build.user(is_staff=True)
    reader.user_permissions.set(Permission.objects.filter(codename__in=["view_user", "view_seat"]))
    client.force_login(reader)

    for name, row in (("accounts_user", office.reza), ("council_seat", build.seat())):
        assert "same person" not in open_page(client, reverse(f"admin:{name}_change", args=[row.pk])).text.lower()


def test_an_address_that_was_never_verified_proves_nothing_later(office, settings):
    settings.SMS_GATEWAY = ""
    office.reza.emailaddress_set.update(verified=False)
    office.institution("Reza").accepted()

    edit(office.admin, office.reza, {"is_active": None, "email": ""})
    edit(office.admin, office.reza, {"is_active": "on", "mobile": MOBILE})

    assert not is_signed_in(sign_in(MOBILE))
    assert EMAIL not in addresses_of(office.reza)


def test_a_correction_in_two_saves_asks_too(office):
    office.edit_reza(email=TYPO)
    activate(activation_link(TYPO))
    TOTP.activate(office.reza, generate_totp_secret())
    edit(office.admin, office.reza, {"is_active": None, "email": ""})

    assert f"has used {TYPO}" in office.edit_reza(is_active="on", email=EMAIL).text


@pytest.mark.parametrize(
    ("values", "is_asked"),
    [({"person": "Mina"}, True), ({"person": "Rezaa"}, False), ({"person": "رضا", "person_en": "Reza"}, False)],
)
def test_another_name_on_a_seat_with_an_account_asks(office, values, is_asked):
    url = reverse("admin:council_seat_change", args=[build.seat("Reza", user=office.reza).pk])

    assert bool(choices(submit_form(office.admin, url, values))) == is_asked


def test_an_outdated_english_name_does_not_avoid_the_question(office):
    url = reverse("admin:council_seat_change", args=[build.seat("رضا", person_en="Reza", user=office.reza).pk])

    assert choices(submit_form(office.admin, url, {"person": "مینا"}))
