"""WATCH_URL and WATCH_PING_URL with credentials, redirects and failures."""

import base64
from http.client import BadStatusLine

import pytest
from django.core import mail

from ops import checks
from ops.monitoring import webhooks
from ops.monitoring.webhooks import call
from ops.setup.settings_file import shown


def with_login(url, login="user:s3cret"):
    return url.replace("://", f"://{login}@")


def basic(login):
    return f"Basic {base64.b64encode(login.encode()).decode()}"


@pytest.mark.parametrize(
    ("typed", "sent"),
    [
        ("user:s3cret", "user:s3cret"),
        ("user:a%2Fb%23", "user:a/b#"),
        ("me@example.org:p@ss:word", "me@example.org:p@ss:word"),
        ("user:رمز", "user:رمز"),
        (":token", ":token"),
        ("token", "token:"),
    ],
)
def test_credentials_become_basic_authentication(web, typed, sent):
    assert call(with_login(f"{web.url}/topic?a=b", typed), "Text")
    assert web.calls == [("/topic?a=b", "Text")]
    assert web.logins == [basic(sent)]


def test_plain_url_sends_no_authentication(web):
    assert call(f"{web.url}/topic", "Text")
    assert web.logins == [None]


def test_redirected_alert_is_a_failure(web):
    assert not call(f"{web.url}/moved", "Text")
    assert web.calls == [("/moved", "Text")]


def test_ping_follows_redirects_without_credentials(web):
    assert call(with_login(f"{web.url}/moved"))
    assert web.calls == [("/moved", ""), ("/target", "")]
    assert web.logins == [basic("user:s3cret"), None]


@pytest.mark.django_db
def test_monitor_signs_in_to_both_urls(healthy, minutes, settings, web):
    settings.WATCH_URL = with_login(f"{web.url}/topic")
    settings.WATCH_PING_URL = with_login(f"{web.url}/ping")

    minutes(4, is_worker_alive=False)

    assert {path for path, _text in web.calls} == {"/topic", "/ping"}
    assert set(web.logins) == {basic("user:s3cret")}


@pytest.mark.django_db
@pytest.mark.parametrize("path", ["/refused", "/moved", "/a space", "/موضوع"])
def test_failing_webhook_never_repeats_the_email(healthy, minutes, settings, web, caplog, path):
    web.status = 401
    settings.WATCH_URL = with_login(f"{web.url}{path}")

    minutes(8, is_worker_alive=False)

    assert len(mail.outbox) == 1
    assert "a webhook" in caplog.text
    assert "s3cret" not in caplog.text


def test_error_text_is_not_logged(web, monkeypatch, caplog):
    def fail(url, _text):
        raise BadStatusLine(url)

    monkeypatch.setattr(webhooks, "build_request", fail)

    assert not call(with_login(web.url), "Text")
    assert caplog.messages == ["a webhook did not respond: BadStatusLine"]


@pytest.mark.parametrize(("login", "errors"), [("user:s3cret", []), ("user:s3c/ret", ["portal.E008"])])
def test_check_refuses_an_unescaped_password(settings, login, errors):
    settings.WATCH_PING_URL = with_login("https://ping.example/a", login)

    found = checks.addresses_to_call_are_of_the_web(None)

    assert [error.id for error in found] == errors
    assert "s3c" not in str(found)


@pytest.mark.parametrize("login", ["me@example.org:p@ss", "token"])
def test_setup_hides_the_whole_login(login):
    assert shown(f"WATCH_URL=https://{login}@host/a") == ["WATCH_URL=https://••••@host/a"]
