"""Neither format of the log holds a secret or a person, whatever was typed, sent, or went wrong."""

import datetime as dt
import io
import json
import logging
import re
from types import SimpleNamespace

import pytest
from django.db import IntegrityError
from django.test import Client
from django.urls import reverse
from gunicorn.config import Config

from ops.backups import sqlite
from ops.gunicorn_logs import WebLogger
from ops.logs import DAMAGED, FORMATTERS
from persian.digits import to_latin
from post import delivery
from post.delivery import deliver_due
from post.models import Message
from post.redaction import LINK, secrets_of
from post.tasks.failed_jobs import do_each
from post.tasks.worker import attempt
from tests.members import registering
from tests.support import build

pytestmark = pytest.mark.django_db
TYPED = {
    "person": "زهرا کریمی",
    "address": "zahra.karimi@example.org",
    "mobile": "09121234567",
    "password": "seven Green walls",
    "code": "482913",
    "token": "eyJhbGciOiJ1c2VyIn0:1vQx2Z:Zk3p0sQ9dLmB7tYw",
    "tracking": "KRN7-4T2M-XPWD",
    "national id": "10380284790",
}


@pytest.fixture
def said():
    """What both formats wrote, by their names."""
    written = {name: io.StringIO() for name in FORMATTERS}
    handlers = []
    for name, formatter in FORMATTERS.items():
        handler = logging.StreamHandler(written[name])
        handler.setFormatter(formatter())
        handlers.append(handler)
        logging.root.addHandler(handler)
    level = logging.root.level
    logging.root.setLevel(logging.INFO)
    yield lambda: {name: stream.getvalue() for name, stream in written.items()}
    logging.root.setLevel(level)
    for handler in handlers:
        logging.root.removeHandler(handler)


def busy_hour(monkeypatch):
    """People sign up, ask for codes, guess, mistype their links and search; pages, letters and the clock fail."""
    registering.prepare()
    client = Client(raise_request_exception=False)
    build.user(TYPED["person"], email=TYPED["address"])
    registering.begin(client, TYPED["address"])
    client.post(reverse("account_request_login_code"), {"login": TYPED["address"]})
    client.post(reverse("account_confirm_login_code"), {"code": TYPED["code"]})
    client.post(reverse("account_login"), {"login": TYPED["mobile"], "password": TYPED["password"]})
    for path in ("/members/register/{}/", "/ideas/track/{}/", "/members/confirm/{}/", "/nothing/{}/", "/{}"):
        for secret in TYPED.values():
            client.get(path.format(secret), {"q": secret})
    client.get("/", headers={"Host": "zahra.karimi@example.org"})
    Client(enforce_csrf_checks=True).post(f"/members/register/{TYPED['token']}/", {"name": TYPED["person"]})

    def fail(*_arguments, **_named):
        raise IntegrityError(f"DETAIL: Key (name, email)=({', '.join(TYPED.values())}) already exists")

    with monkeypatch.context() as patch:
        patch.setattr("members.views.registration.tracking.render", fail)
        client.get(f"/members/register/track/{TYPED['tracking']}/")
    monkeypatch.setitem(delivery.SENDERS, "mail", fail)
    deliver_due()
    do_each("morning letters", [TYPED["address"]], fail, is_writing=False)


def secrets_sent():
    """Codes and personal links of all letters."""
    for letter in Message.objects.all():
        yield letter.to
        yield from re.findall(r"\b\d{6}\b", to_latin(letter.body))
        for link in LINK.findall(letter.body):
            yield from secrets_of(link)


def test_a_busy_hour_leaves_nothing_in_the_log_that_was_typed_or_sent(said, monkeypatch):
    busy_hour(monkeypatch)
    secrets = {*secrets_sent(), *TYPED.values(), "zahra", "karimi", "کریمی"}
    assert len(secrets) > len(TYPED) + 4

    logs = said()
    assert logs
    for name, text in logs.items():
        assert {word for word in secrets if word in text} == set(), name
        assert "IntegrityError" in text
        assert "Not Found: /nothing/…/" in text
        assert "Not Found: /ideas/track/<str:code>/" in text


def test_damaged_database_takes_one_line(said, tmp_path):
    (tmp_path / "db.sqlite3").write_bytes(b"damaged" * 100)

    def read():
        with sqlite.opened(tmp_path / "db.sqlite3") as database:
            database.execute("SELECT * FROM sqlite_master")

    attempt(read)

    assert said()["line"].splitlines()[1:] == [DAMAGED]
    assert json.loads(said()["json"])["error"] == DAMAGED


def test_json_is_one_object_a_line(said):
    try:
        raise ConnectionRefusedError(111, "Connection refused")
    except ConnectionRefusedError:
        logging.getLogger("post").exception("first\nsecond %s", "third\nfourth")

    [line] = said()["json"].splitlines()
    found = json.loads(line)

    assert (found["level"], found["logger"], found["message"]) == ("ERROR", "post", "first second third fourth")
    assert found["error"].splitlines()[-1] == "ConnectionRefusedError: [Errno 111] Connection refused"


@pytest.mark.parametrize(
    ("given", "written"),
    [
        (("%s rows of %s", 1234567, "accounts.user/12"), "1234567 rows of accounts.user/12"),
        (("no room: %s", "/usr/share/file.pdf"), "no room: /usr/share/file.pdf"),
        (("%s", "https://portal.example/trainings/mine/AB12.x/?a=b"), "https://portal.example/trainings/mine/…/"),
        (("violates %s", "actionplans_activity_weight_0_100"), "violates actionplans_activity_weight_0_100"),
        (("to %s", "+98 912 123 4567"), "to +98 912 123 4567"),
    ],
)
def test_what_is_no_secret_stays(said, given, written):
    logging.getLogger("x").info(*given)

    assert said()["line"].endswith(f" INFO x {written}\n")


def test_the_access_log_of_the_web_server_names_pages_only(capsys):
    """For who turns it on; by default the proxy writes one."""
    config = Config()
    config.set("accesslog", "-")
    config.set("access_log_format", '%(h)s %(u)s "%(r)s" %(U)s %(q)s %(s)s %(f)s %({cookie}i)s')
    environ = {
        "REMOTE_ADDR": "10.0.0.9", "REQUEST_METHOD": "GET", "SERVER_PROTOCOL": "HTTP/1.1",
        "RAW_URI": f"/members/register/{TYPED['token']}/?q=zahra", "PATH_INFO": f"/members/register/{TYPED['token']}/",
        "QUERY_STRING": "q=zahra", "HTTP_REFERER": f"https://portal.example/members/confirm/{TYPED['token']}/?a=b",
    }  # fmt: skip
    request = SimpleNamespace(headers=[("Cookie", "sessionid=abc")])
    logger = WebLogger(config)

    logger.access(SimpleNamespace(status="200 OK", headers=[]), request, environ, dt.timedelta(seconds=1))

    page = "/members/register/<str:token>/"
    line = capsys.readouterr().out
    assert line.endswith(f'10.0.0.9 - "GET {page} HTTP/1.1" {page}  200 https://portal.example/members/confirm/…/ -\n')
