"""A reset, or an unfinished sign-in, lasts only as long as the password and address with which it began."""

import pytest
from allauth.account.models import EmailAddress
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret

from accounts.models import User
from tests.accounts.codes import code_sent_to

pytestmark = pytest.mark.django_db
OLD, NEW = "three blue rivers", "seven green hills"
EMAIL, MOBILE = "person@example.org", "+989120000001"


def account(**fields):
    return User.objects.create_user(password=OLD, full_name="Person", **fields)


def enter_code(client, address):
    asked = client.post("/en/accounts/password/reset/", {"email": address})
    return client.post(asked.url, {"code": code_sent_to(address)}).url


def choose_password(client, url):
    return client.post(url, {"password1": NEW, "password2": NEW}, follow=True)


def sign_in(client, address, password):
    return client.post("/en/accounts/login/", {"login": address, "password": password})


def change_password(user):
    user.set_password("changed meanwhile")
    user.save()


def remove_addresses(user):
    User.objects.filter(pk=user.pk).update(email="other@example.org", mobile=None)
    EmailAddress.objects.filter(user=user).update(email="other@example.org")


@pytest.mark.parametrize("address", [EMAIL, MOBILE])
@pytest.mark.parametrize("change", [change_password, remove_addresses])
def test_outdated_reset_is_refused(client, address, change):
    user = account(email=EMAIL, mobile=MOBILE)
    url = enter_code(client, address)
    change(user)

    page = choose_password(client, url)

    assert "This code is no longer valid" in page.text
    assert not User.objects.get(pk=user.pk).check_password(NEW)


def test_reset_by_sms_ends_lockout(client):
    account(mobile=MOBILE)
    for _attempt in range(10):
        sign_in(client, MOBILE, "wrong")
    assert sign_in(client, MOBILE, OLD).status_code == 200

    choose_password(client, enter_code(client, MOBILE))

    assert sign_in(client, MOBILE, NEW).url == "/en/accounts/"


def test_reset_unlocks_a_known_browser(client):
    account(mobile=MOBILE)
    sign_in(client, MOBILE, OLD)
    client.post("/en/accounts/logout/")
    for _attempt in range(10):
        sign_in(client, MOBILE, "wrong")
    assert "Too many incorrect passwords" in sign_in(client, MOBILE, OLD).text

    choose_password(client, enter_code(client, MOBILE))

    assert sign_in(client, MOBILE, NEW).url == "/en/accounts/"


@pytest.mark.parametrize("is_changed", [False, True])
def test_new_password_ends_unfinished_sign_in(client, is_changed):
    user = account(email=EMAIL)
    TOTP.activate(user, generate_totp_secret())
    code = RecoveryCodes.activate(user).get_unused_codes()[0]
    url = sign_in(client, EMAIL, OLD).url
    if is_changed:
        change_password(user)

    client.post(url, {"code": code})

    assert ("_auth_user_id" not in client.session) == is_changed


@pytest.mark.parametrize("page", ["password/reset", "login/code"])
def test_code_to_removed_number_is_refused(client, page):
    user = account(email=EMAIL, mobile=MOBILE)
    asked = client.post(f"/en/accounts/{page}/", {"email": MOBILE, "login": MOBILE})
    remove_addresses(user)

    response = client.post(asked.url, {"code": code_sent_to(MOBILE)})

    assert "You can no longer sign in with this one" in response.text
