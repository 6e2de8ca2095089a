"""Limits fit what people do: strangers' guesses shut nobody out, and each refusal says the true wait."""

import datetime as dt
import os
import subprocess
import sys

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from accounts.domain import waits, words
from tests.accounts.codes import code_sent_to, letters_to
from tests.support import build
from tests.support.responses import queued_messages

pytestmark = pytest.mark.django_db
PASSWORD = "a long test password"
NOON = dt.datetime(2026, 9, 21, 12, 0, tzinfo=dt.UTC)


@pytest.fixture
def clock():
    with time_machine.travel(NOON, tick=False) as traveller:
        yield traveller


def sign_in(client, name="person@example.org", password=PASSWORD, **extra):
    return client.post(reverse("account_login"), {"login": name, "password": password}, **extra)


def test_wrong_passwords_of_a_whole_class_shut_nobody_out(person):
    for number in range(40):
        sign_in(Client(), f"somebody{number}@example.org", "wrong")

    assert sign_in(Client()).status_code == 302


def test_forty_people_of_one_class_room_sign_up():
    form = {"full_name": "سارا کاظمی", "password1": "a fresh long phrase"}
    codes = [Client().post(reverse("account_signup"), form | {"login": f"p{n}@example.org"}) for n in range(40)]

    assert {page.status_code for page in codes} == {302}


def test_ten_guesses_of_a_stranger_leave_the_owner_two_ways_in(person, clock):
    known = Client()
    sign_in(known)
    known.post(reverse("accounts:logout"))
    for _guess in range(10):
        sign_in(Client(), password="wrong", REMOTE_ADDR="10.0.0.9")

    refused = sign_in(Client())
    assert refused.context["form"].non_field_errors() == [waits.too_many_passwords(600)]
    assert reverse("account_request_login_code") in refused.text
    assert sign_in(known).status_code == 302
    new = Client()
    asked = new.post(reverse("account_request_login_code"), {"login": person.email})
    assert new.post(asked.url, {"code": code_sent_to(person.email)}).url == reverse("accounts:home")


def test_a_known_browser_guesses_no_more_often_than_others(person, clock):
    known = Client()
    sign_in(known)
    known.post(reverse("accounts:logout"))

    errors = [sign_in(known, password="wrong").context["form"].non_field_errors()[0] for _guess in range(11)]

    assert errors == [words.WRONG] * 10 + [waits.too_many_passwords(600)]
    assert sign_in(Client()).status_code == 302  # and its guesses shut out nobody else


def test_a_browser_is_known_to_whom_it_knows_and_cannot_be_forged(person, clock):
    thief = build.user(email="thief@example.org")
    known = Client()
    sign_in(known, thief.email)
    known.post(reverse("accounts:logout"))
    for _guess in range(10):
        sign_in(Client(), password="wrong")

    assert sign_in(known).status_code == 200
    forged = Client()
    forged.cookies["known_browser"] = known.cookies["known_browser"].value[:-2] + "aa"
    assert sign_in(forged).status_code == 200


def test_a_stranger_uses_up_nobodys_codes(person, clock):
    for _letter in range(4):
        Client().post(reverse("account_request_login_code"), {"login": person.email}, REMOTE_ADDR="10.0.0.9")

    own = Client().post(reverse("account_request_login_code"), {"login": person.email})

    assert (own.status_code, letters_to(person.email).count()) == (302, 4)


def test_a_mobile_number_is_changed_long_after_signing_in(client, person, clock):
    sign_in(client)
    clock.shift(dt.timedelta(minutes=30))

    asked = client.post(reverse("account_change_phone"), {"phone": "09120000007"})
    assert asked.url.startswith(reverse("account_reauthenticate"))
    sure = client.post(asked.url, {"password": PASSWORD, "next": reverse("account_change_phone")})
    assert sure.url == reverse("account_verify_phone")
    client.post(sure.url, {"code": code_sent_to("+989120000007")})

    person.refresh_from_db()
    assert (person.mobile, person.is_mobile_verified) == ("+989120000007", True)


def test_a_refusal_says_how_long_it_really_is(client, clock):
    form = {"full_name": "سارا کاظمی", "login": "09123456789", "password1": "a fresh long phrase"}
    asked = client.post(reverse("account_signup"), form)
    clock.shift(dt.timedelta(seconds=5))

    again = client.post(asked.url, {"action": "resend"})
    assert queued_messages(again) == ["تعداد تلاش‌ها بیش از حد مجاز است. ۲۵ ثانیه دیگر دوباره امتحان کنید."]

    wrong = "000000" if code_sent_to("+989123456789") != "000000" else "111111"
    last = [client.post(asked.url, {"code": wrong}) for _try in range(3)][-1]
    assert queued_messages(last)[-1] == waits.too_many(0)


def test_the_page_of_a_refusal_says_it_too(settings, clock):
    settings.ACCOUNT_RATE_LIMITS = settings.ACCOUNT_RATE_LIMITS | {"reset_password": "1/h/ip"}
    for _time in range(2):
        refused = Client().post(reverse("account_reset_password"), {"email": "person@example.org"})

    assert (refused.status_code, refused.headers["Retry-After"]) == (429, "3600")
    assert "۶۰ دقیقه" in refused.text


def test_a_code_that_came_late_says_so_and_the_page_one_wanted_is_remembered(client, person, clock):
    wanted = "/council/meetings/"
    asked = client.post(reverse("account_request_login_code"), {"login": person.email, "next": wanted})
    code = code_sent_to(person.email)
    clock.shift(dt.timedelta(minutes=11))

    late = client.post(asked.url, {"code": code, "next": wanted})
    page = client.get(late.url)
    assert "این کد دیگر معتبر نیست" in page.text
    again = client.post(late.url, {"login": person.email, "next": page.context["redirect_field_value"]})

    assert client.post(again.url, {"code": code_sent_to(person.email), "next": wanted}).url == wanted


def test_who_comes_in_by_a_code_on_the_way_to_their_address_is_not_told_that_it_came_late(client, person):
    wanted = reverse("account_email")
    asked = client.post(reverse("account_request_login_code"), {"login": person.email, "next": wanted})

    arrived = client.post(asked.url, {"code": code_sent_to(person.email), "next": wanted})

    assert (arrived.url, queued_messages(arrived), "known_browser" in arrived.cookies) == (wanted, [], True)


def test_a_second_code_by_sms_within_half_a_minute_is_refused_with_its_wait(client, clock):
    form = {"full_name": "سارا کاظمی", "login": "09123456789", "password1": "a fresh long phrase"}
    client.post(reverse("account_signup"), form)

    refused = Client().post(reverse("account_login"), {"login": form["login"], "password": form["password1"]})

    assert refused.status_code == 429
    assert 20 < int(refused.headers["Retry-After"]) <= 30


@pytest.mark.parametrize(
    ("forwarded", "place"),
    [("10.1.1.1, 10.2.2.2", "10.1.1.1"), ("10.9.9.9, 10.1.1.1, 10.2.2.2", "10.1.1.1"), ("10.3.3.3", "10.3.3.3")],
)
def test_behind_two_proxies_each_visitor_is_one(settings, person, forwarded, place):
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 2
    client = Client()
    sign_in(client, HTTP_X_FORWARDED_FOR=forwarded)

    assert person.usersession_set.get().ip == place


@pytest.mark.parametrize(("variables", "count"), [({"TRUSTED_PROXIES": "2"}, 2), ({"BEHIND_PROXY": "1"}, 1), ({}, 0)])
def test_the_environment_says_how_many_proxies_there_are(variables, count):
    code = (
        "from cluster_portal import settings as s;"
        "print(s.ALLAUTH_TRUSTED_PROXY_COUNT, s.BEHIND_PROXY, bool(s.SECURE_PROXY_SSL_HEADER))"
    )
    environment = {"PATH": os.environ["PATH"], "ENV_FILE": os.devnull, "DEBUG": "1"} | variables

    told = subprocess.run([sys.executable, "-c", code], env=environment, capture_output=True, text=True, check=True)

    assert told.stdout.split() == [str(count), str(count > 0), str(count > 0)]
