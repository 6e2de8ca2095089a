"""What is typed at the setup, what servers say to it, and what is written down: each by itself."""

import json
import shlex

import pytest
from django.contrib.auth.hashers import check_password
from django.contrib.auth.models import Group
from django.db import connection

from accounts.domain import roles
from accounts.models import User
from core import command_name
from ops.backups.settings_file import values_in
from ops.management.commands.setup import secrets_given
from ops.setup import Problem, Stop, bootstrap, parsers, settings_file, wizard
from ops.setup.database import Found, postgres_url, try_database
from ops.setup.mail import MailServer as Named
from ops.setup.mail import send_test_letter
from ops.setup.sms import send_test_sms
from post.gateways import Kavenegar, Melipayamak
from tests.post.mail_server import MailServer, silent_server
from tests.post.provider import Provider
from tests.support.live import database_url

pytestmark = pytest.mark.usefixtures("english")


@pytest.mark.parametrize(
    ("read", "typed", "clean"),
    [
        (parsers.read_site, " https://Portal.Example.ir/en/?a=b ", "portal.example.ir"),
        (parsers.read_site, "portal . example . ir", "portal.example.ir"),
        (parsers.read_site, "http://localhost:۸۰۰۱/", "localhost:8001"),
        (parsers.read_site, "۱۹۲٫۱۶۸٫۱٫۵".replace("٫", "."), "192.168.1.5"),
        (parsers.read_site, "خوشه.ایران", "xn--tgbm1dc.xn--mgba3a4f16a"),
        (parsers.read_port, "۵۸۷", "587"),
        (parsers.read_server, "smtp://Mail.Example.ir/", "mail.example.ir"),
        (parsers.read_server, "/var/run/postgresql", "/var/run/postgresql"),
        (parsers.read_sender, "درگاه <Portal@Example.ir>", "درگاه <portal@example.ir>"),
        (parsers.read_person, "۰۹۱۲ ۳۴۵ ۶۷۸۹", "+989123456789"),
        (parsers.read_gateway, "Kavenegar", "post.gateways.Kavenegar"),
        (parsers.read_database, "۲", "postgresql"),
    ],
)
def test_what_people_type_is_understood(read, typed, clean):
    assert read(typed) == clean


@pytest.mark.parametrize(
    ("read", "typed"),
    [
        (parsers.read_site, "portal"),
        (parsers.read_site, "a b"),
        (parsers.read_port, "70000"),
        (parsers.read_port, "²"),
        (parsers.read_server, "mail server;"),
        (parsers.read_sender, "portal"),
        (parsers.read_person, "12"),
        (parsers.read_gateway, "no.such.Class"),
        (parsers.read_password, "12345678"),
        (parsers.read_file, "/no/such/file"),
        (parsers.read_database, "3"),
    ],
)
def test_what_has_no_meaning_is_refused_with_what_to_write(read, typed):
    with pytest.raises(ValueError, match=r"\w+ \w+"):
        read(typed)


def letter(port, security="none", user="", host="127.0.0.1"):
    server = Named(host, str(port), security, user, "secret-word")
    return send_test_letter(server, sender="portal@example.ir", to="me@example.ir", site="https://portal.example.ir")


@pytest.mark.parametrize(
    ("answers", "security", "user", "reason"),
    [
        ({"EHLO": "250 here"}, "starttls", "", "This port does not support STARTTLS"),
        ({"EHLO": "250 here"}, "tls", "", "This port does not use TLS from the start"),
        (
            {"EHLO": "250-here\r\n250 AUTH PLAIN", "AUTH": "535 5.7.8 bad"},
            *("none", "portal", "rejected this username or password"),
        ),
        ({"EHLO": "250 here"}, "none", "portal", "does not accept passwords over this connection"),
        ({"MAIL": "530 5.7.0 Authentication required"}, "none", "", "requires encryption, or a username and password"),
        ({"MAIL": "553 5.7.1 not yours"}, "none", "", "will not send from portal@example.ir"),
        ({"RCPT": "550 5.1.1 nobody"}, "none", "", "will not accept messages for me@example.ir"),
        ({"RCPT": "550 5.4.5 Daily sending limit exceeded"}, "none", "", "is not accepting more messages right now"),
    ],
)
def test_what_a_mail_server_refuses_is_explained_with_its_own_words(answers, security, user, reason):
    with MailServer(answers=answers) as server, pytest.raises(Problem) as caught:
        letter(server.port, security, user)

    assert reason in str(caught.value)
    assert "secret-word" not in str(caught.value)


def test_a_mail_server_that_says_nothing_is_given_up(settings):
    settings.SEND_TIMEOUT = 0.2
    with silent_server() as port, pytest.raises(Problem, match="Does this port use TLS"):
        letter(port)


@pytest.mark.parametrize(
    ("gateway", "taken", "refused", "reason"),
    [
        (
            Kavenegar,
            {"return": {"status": 200}, "entries": [{"messageid": 5, "status": 5}]},
            {"return": {"status": 418}},
            "The SMS account has no credit. Top it up. (418)",
        ),
        (
            Melipayamak,
            {"Value": "7362514839201746", "RetStatus": 1},
            {"Value": "-4", "RetStatus": 1},
            "The template for one-time codes is invalid or not approved. Correct SMS_CODE_TEMPLATE. (-4)",
        ),
    ],
)
def test_a_test_sms_goes_through_the_gateway_and_its_refusal_is_told(
    monkeypatch, settings, gateway, taken, refused, reason
):
    values = {"SMS_GATEWAY": f"post.gateways.{gateway.__name__}", "SMS_KEY": "key", "SMS_CODE_TEMPLATE": "372382"}
    before = settings.SMS_GATEWAY
    with Provider((200, taken), (200, taken), (200, refused)) as provider:
        monkeypatch.setattr(gateway, "address", provider.url)
        assert "+989123456789" in send_test_sms(values, to="+989123456789")
        with pytest.raises(Problem) as caught:
            send_test_sms(values, to="+989123456789")

    assert str(caught.value) == reason
    assert "372382" in provider.asked[0][1].values()
    assert f"{settings.SITE_URL}/" in " ".join(provider.asked[1][1].values())
    assert before == settings.SMS_GATEWAY


def test_a_line_that_refuses_links_is_reported_and_the_setup_goes_on(monkeypatch):
    values = {"SMS_GATEWAY": "post.gateways.Melipayamak", "SMS_KEY": "key", "SMS_CODE_TEMPLATE": "372382"}
    answers = [{"Value": "7362514839201746", "RetStatus": 1}, {"Value": "14", "RetStatus": 35}]
    with Provider(*((200, answer) for answer in answers)) as provider:
        monkeypatch.setattr(Melipayamak, "address", provider.url)
        said = send_test_sms(values, to="+989123456789", site="https://cluster.example")

    assert said.endswith("stay queued: This SMS line is not allowed to send links. Contact the provider. (14)")
    assert provider.asked[1][1]["text"].endswith(" https://cluster.example/")


@pytest.mark.engines
@pytest.mark.django_db(transaction=True)
def test_a_database_is_tried_by_a_table_that_does_not_stay():
    User.objects.create_superuser("admin@example.ir", full_name="مدیر")
    before = connection.introspection.table_names()

    found = try_database(database_url())

    assert found == Found(found.version, administrators=1, cluster="", has_accounts=True)
    assert connection.introspection.table_names() == before


@pytest.mark.engines
@pytest.mark.django_db
def test_a_database_that_is_not_there_is_explained(tmp_path):
    if connection.vendor == "sqlite":
        url, reason = f"sqlite:///{tmp_path}/no/folder/db.sqlite3", "Cannot write to"
    else:
        url, reason = database_url().replace(connection.settings_dict["NAME"], "no_such"), "createdb "

    with pytest.raises(Problem, match=reason):
        try_database(url)


def test_a_postgres_address_keeps_every_sign_of_its_parts():
    said = postgres_url(host="/run/pg", port="5433", name="portal", user="a@b", password="p:/#?$ %")

    assert said == "postgres://a%40b:p%3A%2F%23%3F%24%20%25@/portal?host=/run/pg&port=5433"


EXISTING = """# ours
SECRET_KEY=old-key
SITE_URL=https://old.example.ir
DATABASE_URL=postgres://portal:db-word@db.example.ir/portal
EMAIL_URL=smtp+tls://me%40x:mail-word@mail.example.ir:587
UPLOAD_MAX_BYTES=5
"""


def test_changed_settings_keep_all_others_and_leave_a_copy(tmp_path):
    file = tmp_path / ".env"
    file.write_text(EXISTING)

    copy = settings_file.write(file, {"SITE_URL": "https://new.example.ir", "DATABASE_URL": "", "SMS_KEY": 'a "b" #c'})

    assert (copy.read_text(), copy.stat().st_mode & 0o777) == (EXISTING, 0o600)
    assert (file.read_text().startswith("# ours\n"), file.stat().st_mode & 0o777) == (True, 0o600)
    values = values_in(file.read_text())
    assert (values["SECRET_KEY"], values["SITE_URL"], values["SMS_KEY"]) == (
        "old-key",
        "https://new.example.ir",
        'a "b" #c',
    )
    assert (values["UPLOAD_MAX_BYTES"], "DATABASE_URL" in values) == ("5", False)


def test_settings_are_shown_without_their_secrets():
    shown = "\n".join(settings_file.shown(EXISTING))

    assert "SITE_URL=https://old.example.ir" in shown
    assert [word for word in ("old-key", "db-word", "mail-word") if word in shown] == []


def test_existing_settings_are_changed_only_after_a_question(session):
    file = session.notes.file
    file.write_text(EXISTING)

    with pytest.raises(Stop) as stopped:
        session(["3"])
    assert (stopped.value.code, file.read_text()) == (0, EXISTING)

    with pytest.raises(Stop) as unsaid:
        session(is_asking=False)
    assert (unsaid.value.code, file.read_text()) == (2, EXISTING)


def test_a_script_says_all_by_flags_and_the_password_goes_on_hashed(session, tmp_path):
    database = f"sqlite:///{tmp_path}/db.sqlite3"
    flags = {"admin_name": "مدیر", "admin": "09123456789", "admin_password": "three blue rivers", "cluster": "template"}

    notes = session(is_asking=False, site="portal.example.ir", database=database, mail="none", **flags)

    assert notes.told["cluster"] == ""
    assert notes.told["administrator"]["address"] == "+989123456789"
    assert check_password("three blue rivers", notes.told["administrator"]["password"])
    assert "[[institution]]" in (tmp_path / "cluster.toml").read_text(encoding="utf-8")
    assert values_in(notes.file.read_text())["SITE_URL"] == "https://portal.example.ir"
    assert "cluster.toml" in notes.said[-1]


def test_what_fails_after_the_settings_has_an_exit_status_of_its_own(session, tmp_path, monkeypatch):
    monkeypatch.setattr(wizard, "finish_elsewhere", lambda *_words, **_told: False)
    flags = {"admin_name": "مدیر", "admin": "a@example.ir", "cluster": "later", "database": f"sqlite:///{tmp_path}/db"}

    with pytest.raises(Stop) as stopped:
        session(is_asking=False, **flags)

    assert (stopped.value.code, session.notes.file.exists()) == (4, True)
    assert (tmp_path / ".env.answers").exists()


def test_secrets_come_from_a_file_or_else_from_the_environment(tmp_path, monkeypatch):
    monkeypatch.setattr(bootstrap, "given", {"SMS_KEY": "of the environment"})
    monkeypatch.setenv("MAIL_PASSWORD", "of the environment")
    file = tmp_path / "secrets"
    file.write_text("MAIL_PASSWORD='of # the file'\n")

    assert secrets_given(None) == {"sms_key": "of the environment", "mail_password": "of the environment"}
    assert secrets_given(file) == {"sms_key": "of the environment", "mail_password": "of # the file"}


def test_what_was_answered_before_the_end_of_input_is_offered_again(session, tmp_path):
    database = f"sqlite:///{tmp_path}/db.sqlite3"
    with pytest.raises(Stop) as stopped:
        session(["localhost", database, "2", "1", "", "زهرا"])
    assert stopped.value.code == 130
    kept = json.loads((tmp_path / ".env.answers").read_text(encoding="utf-8"))
    assert (kept["admin_name"], kept["database"]) == ("زهرا", database)

    notes = session(["", "", "", "", "", "", "a@example.ir", "", "4"])

    assert notes.told["administrator"]["name"] == "زهرا"
    assert any("shown only once" in line for line in notes.said)
    assert not (tmp_path / ".env.answers").exists()


def test_a_wrong_answer_is_asked_again_and_another_password_too(session, tmp_path):
    database = f"sqlite:///{tmp_path}/db.sqlite3"
    password = ["short", "three blue rivers", "three blue river", "three blue rivers", "three blue rivers"]

    notes = session(["portal", "localhost", "9", database, "2", "1", "", "زهرا", "a@", "a@example.ir", *password, "4"])

    assert check_password("three blue rivers", notes.told["administrator"]["password"])
    assert any("The two entries do not match" in line for line in notes.said)


class OwnGateway:
    """Knows its provider by itself."""

    def send(self, *, to, body, message_id):
        return ""


def test_a_gateway_of_ones_own_is_asked_about_but_wants_only_what_it_needs(session, tmp_path):
    answers = ["localhost", f"sqlite:///{tmp_path}/db.sqlite3", "2", "own", f"{__name__}.OwnGateway", *("", "", "", "")]

    notes = session([*answers, "09123456789", "", "زهرا", "a@example.ir", "", "4"])

    written = values_in(notes.file.read_text())
    assert [name for name in written if name.startswith("SMS_")] == ["SMS_GATEWAY"]


def test_what_comes_next_can_be_copied_whatever_the_folder_is_called():
    last = wizard.what_next({}, None, "/srv/our cluster/cluster.toml")[-1]

    assert shlex.split(last)[-2:] == ["load_cluster", "/srv/our cluster/cluster.toml"]


def test_a_checkout_is_told_to_serve_with_a_database_connection_for_each_thread(monkeypatch):
    monkeypatch.setattr(wizard, "IS_INSTALLED", False)

    words = shlex.split(wizard.serving("http://localhost:8123"))

    assert words[:3] == ["BIND=127.0.0.1:8123", "WEB_THREADS=8", "DATABASE_POOL=8"]


def test_the_command_names_its_folder_to_a_shell_that_stands_elsewhere(tmp_path, monkeypatch):
    folder = tmp_path / "our cluster"
    folder.mkdir()
    monkeypatch.setattr(command_name, "IS_INSTALLED", True)
    monkeypatch.setenv("PORTAL_FOLDER", str(folder))

    monkeypatch.setenv("PWD", str(folder))
    assert command_name.command() == "cluster-portal"
    monkeypatch.setenv("PWD", str(tmp_path))
    assert shlex.split(command_name.command()) == ["cluster-portal", "--folder", str(folder)]


@pytest.mark.engines
@pytest.mark.django_db(transaction=True)
def test_a_successor_with_the_role_counts_as_an_administrator():
    group, _ = Group.objects.get_or_create(name=roles.ADMINISTRATOR)
    group.user_set.add(
        User.objects.create_superuser("first@example.ir", full_name="First", is_active=False),
        User.objects.create_user("successor@example.ir", full_name="Successor"),
        User.objects.create_user("sample@example.ir", full_name="Sample", is_sample=True),
    )
    User.objects.create_user("member@example.ir", full_name="Member")

    assert try_database(database_url()).administrators == 1
