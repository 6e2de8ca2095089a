"""A role opens the admin by itself, its end closes it, and nobody gives more than they hold."""

import datetime as dt

import pytest
from allauth.mfa.models import Authenticator
from django.contrib.auth.models import Group, Permission
from django.test import Client
from django.urls import reverse

from accounts.domain import roles
from accounts.models import User
from accounts.services import give_role
from filing import data_checks
from persian.jalali import today
from tests.accounts.test_proof import link_sent_to
from tests.support import build

pytestmark = pytest.mark.django_db
ADD, ADMIN = reverse("admin:accounts_user_add"), reverse("admin:index")


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def opens_admin(user):
    return signed_in(user).get(reverse("admin:find")).status_code == 200


def change_page(user):
    return reverse("admin:accounts_user_change", args=[user.pk])


def set_roles(by, user, *groups):
    typed = {"full_name": user.full_name, "email": user.email, "language": "fa", "is_active": "on"}
    return signed_in(by).post(change_page(user), typed | {"groups": [group.pk for group in groups]})


def test_one_form_adds_a_supervisor_whose_invitation_opens_the_verification_page(administrator, groups):
    typed = {"full_name": "ناظر نو", "email": "new@example.org", "groups": [groups[roles.SUPERVISOR].pk]}

    saved = signed_in(administrator).post(ADD, typed)

    invited = Client()
    assert saved.url == reverse("admin:accounts_user_changelist")
    assert invited.post(link_sent_to("new@example.org")).url == ADMIN
    assert invited.get(reverse("admin:actionplans_verify_desk")).status_code == 200
    assert not User.objects.find("new@example.org").has_usable_password()


def test_the_forms_show_no_password_and_no_second_box_for_access(administrator, facilitator):
    client = signed_in(administrator)

    for page in (client.get(ADD).text, client.get(change_page(facilitator)).text):
        assert [word for word in ('name="password', "id_password", 'name="is_staff"') if word in page] == []


def test_access_comes_with_the_first_admin_role_and_goes_with_the_last(administrator, groups, case):
    for role in roles.ROLES:
        with case(role=role):
            user = build.user(email="person@example.org")
            set_roles(administrator, user, groups[role])
            assert opens_admin(user) == (role != roles.FIRM_REPRESENTATIVE)
            set_roles(administrator, user)
            assert not opens_admin(user)


def test_a_custom_role_and_the_service_give_access_too(administrator):
    readers = Group.objects.create(name="readers")
    readers.permissions.add(Permission.objects.get(codename="view_meeting"))
    one, other = build.user(email="one@example.org"), build.user(email="other@example.org")

    set_roles(administrator, one, readers)
    give_role(user=other, role=roles.SUPERVISOR, by=administrator)

    assert (opens_admin(one), opens_admin(other)) == (True, True)


def test_a_superuser_keeps_access_without_a_role(administrator):
    root = User.objects.create_superuser("root@example.org", full_name="ریشه")

    set_roles(administrator, root)

    assert opens_admin(root)


def test_the_admin_closes_when_the_seat_ends_and_opens_with_a_new_seat(council_member):
    day = dt.timedelta(days=1)
    build.seat("زهرا", user=council_member, valid_from=today() - 30 * day, valid_to=today() - day)
    assert not opens_admin(council_member)
    assert f'href="{ADMIN}"' not in signed_in(council_member).get(reverse("accounts:home")).text

    build.seat("زهرا", user=council_member, valid_from=today())

    assert opens_admin(council_member)


def test_a_user_manager_gives_and_removes_only_roles_whose_permissions_they_hold(supervisor, facilitator, groups):
    supervisor.user_permissions.set(Permission.objects.filter(codename__in=["add_user", "change_user"]))
    new = {"full_name": "نو", "email": "new@example.org"}

    refused = signed_in(supervisor).post(ADD, new | {"groups": [groups[roles.ADMINISTRATOR].pk]})
    set_roles(supervisor, facilitator, groups[roles.COUNCIL_MEMBER])

    assert list(refused.context["adminform"].form.errors) == ["groups"]
    assert set(facilitator.groups.values_list("name", flat=True)) == {roles.FACILITATOR, roles.COUNCIL_MEMBER}


def test_an_older_account_with_a_role_but_no_access_is_listed_until_it_is_saved(administrator, supervisor, groups):
    User.objects.filter(pk=supervisor.pk).update(is_staff=False)
    assert [one.url for one in data_checks.open_findings("accounts.roles_without_access")] == [change_page(supervisor)]

    set_roles(administrator, supervisor, groups[roles.SUPERVISOR])

    assert (data_checks.open_findings("accounts.roles_without_access"), opens_admin(supervisor)) == ([], True)


def test_a_user_manager_cannot_take_over_an_account_with_more_permissions(supervisor, administrator, groups):
    supervisor.user_permissions.set(Permission.objects.filter(codename="change_user"))
    Authenticator.objects.create(user=administrator, type=Authenticator.Type.TOTP, data={})
    client, address = signed_in(supervisor), administrator.email
    password = reverse("admin:auth_user_password_change", args=[administrator.pk])
    reset = {"action": "remove_second_factors", "_selected_action": [administrator.pk]}

    saved = client.post(
        change_page(administrator),
        {"full_name": administrator.full_name, "email": "mine@example.org", "language": "fa"},
    )
    client.post(reverse("admin:accounts_user_changelist"), reset)

    administrator.refresh_from_db()
    assert (saved.status_code, administrator.email, administrator.is_active) == (302, address, True)
    assert Authenticator.objects.filter(user=administrator).exists()
    assert client.get(password).status_code == 403
    assert password not in client.get(change_page(administrator)).text
    peer = build.user(email="peer@example.org")
    peer.groups.add(groups[roles.COUNCIL_MEMBER])
    assert client.get(reverse("admin:auth_user_password_change", args=[peer.pk])).status_code == 200


def test_access_follows_a_custom_role_that_gets_permissions_or_is_deleted(administrator):
    readers, user = Group.objects.create(name="readers"), build.user(email="one@example.org")
    set_roles(administrator, user, readers)
    client, permission = signed_in(administrator), Permission.objects.get(codename="view_meeting")
    assert not opens_admin(user)

    client.post(
        reverse("admin:auth_group_change", args=[readers.pk]), {"name": "readers", "permissions": permission.pk}
    )
    assert opens_admin(user)

    client.post(reverse("admin:auth_group_delete", args=[readers.pk]), {"post": "yes"})
    assert not opens_admin(user)
