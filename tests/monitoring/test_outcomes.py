"""The monitor alerts on outcomes: a page that does not open, a copy that was not made, a check that failed."""

import sqlite3
from contextlib import suppress
from io import StringIO

import pytest
from django.core import mail
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection
from django.test import Client
from django.utils import timezone

from core import maintenance
from council.management.commands import check_minutes
from ops import disk_space
from ops.backups.results import last_result, record_result
from ops.management.commands import backup
from ops.monitoring import health_checks
from ops.upgrade.steps import checks
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
YEAR = 365 * 24 * 3600


@pytest.fixture(autouse=True)
def backups(settings, tmp_path):
    settings.BACKUP_ROOT = tmp_path / "backups"


def alerts():
    return [message.subject.partition(": ")[2] for message in mail.outbox]


def wrong():
    return [reading.name for reading in health_checks.read_all() if reading.is_wrong]


def test_a_web_server_that_answers_with_errors_raises_an_alert(healthy, minutes, web_server):
    web_server["ends"] = timezone.now().timestamp() + YEAR
    minutes(2)
    web_server["status"] = 503

    minutes(3)

    assert alerts() == ["صفحه‌ها از دید بازدیدکننده"]
    assert "systemctl restart cluster-portal-web" in mail.outbox[0].body


def test_the_maintenance_page_raises_none(healthy, minutes, web_server):
    web_server.update(ends=timezone.now().timestamp() + YEAR, status=503)
    maintenance.begin()

    minutes(3, is_worker_alive=False)

    assert "site" not in wrong()


def test_a_named_front_that_never_answered_raises_an_alert(healthy, minutes, settings):
    settings.WATCH_FRONT = "127.0.0.1"

    minutes(3)

    assert alerts() == ["وب‌سرور"]


@pytest.mark.django_db(transaction=True)
def test_a_failed_copy_raises_an_alert_until_one_succeeds(healthy, minutes, settings, tmp_path):
    settings.BACKUP_COPY = str(tmp_path / "unmounted")
    with pytest.raises(CommandError, match=r"Failed: backup\.$"):
        call_command("nightly", stdout=StringIO(), stderr=StringIO())
    minutes(1)
    assert alerts() == ["نسخه دوم پشتیبان"]

    (tmp_path / "unmounted").mkdir()
    call_command("backup", stdout=StringIO())

    assert wrong() == []


@pytest.mark.parametrize("failure", [SystemExit(1), RuntimeError("crash")])
def test_a_failed_check_stops_no_other_and_raises_its_own_alert(healthy, minutes, monkeypatch, failure):
    def fail(*_args, **_options):
        raise failure

    monkeypatch.setattr(check_minutes.Command, "handle", fail)
    with suppress(CommandError):
        call_command("nightly", checks_only=True, stdout=StringIO(), stderr=StringIO())
    minutes(1)

    assert {name: bool(last_result(name).problem) for name in checks()} == dict.fromkeys(checks(), False) | {
        "check_minutes": True
    }
    assert alerts() == ["بررسی شبانه صورت‌جلسه‌ها"]


def test_a_backup_that_crashes_stops_no_check(monkeypatch):
    def crash(**_options):
        raise OperationalError("database is locked")

    monkeypatch.setattr(backup, "make_backup", crash)
    errors = StringIO()

    with pytest.raises(CommandError, match=r"Failed: backup\.$"):
        call_command("nightly", stdout=StringIO(), stderr=errors)

    assert errors.getvalue() == "OperationalError: database is locked\n"
    assert checks()
    assert [name for name in checks() if last_result(name) is None] == []


def test_the_dashboard_shows_a_failed_copy_and_a_failed_check(client, healthy, settings, tmp_path):
    settings.BACKUP_COPY = str(tmp_path / "unmounted")
    client.force_login(healthy)
    titles = ["Second backup copy", "Nightly check of files"]
    assert [title for title in titles if title in client.get("/en/admin/").text] == []

    record_result("backup_copy", "no such folder")
    record_result("check_files", "missing")

    assert [title for title in titles if title in client.get("/en/admin/").text] == titles


def test_the_operators_language_changes_what_is_printed_and_no_alert(healthy):
    record_result("check_files", "missing")
    output = StringIO()

    call_command("watch", show=True, language="en", stdout=output)

    assert "WRONG Nightly check of files: Failed at" in output.getvalue()
    assert alerts() == ["بررسی شبانه فایل‌ها"]


def test_what_was_never_checked_is_not_listed_as_working(client, staff, settings):
    settings.DEMO = True
    client.force_login(staff)

    page = client.get("/admin/watch/").context

    assert {"backup", "site", "mail_server", "check_files"} <= {reading.name for reading in page["unknown"]}
    assert "backup" not in {reading.name for reading in page["well"]}


def full_disk(execute, statement, *args):
    if statement.startswith(("INSERT", "UPDATE")):
        cause = sqlite3.OperationalError("database or disk is full")
        cause.sqlite_errorcode = sqlite3.SQLITE_FULL
        raise OperationalError(*cause.args) from cause
    return execute(statement, *args)


@pytest.mark.django_db(transaction=True)
def test_a_full_disk_is_named_and_the_form_can_be_sent_again():
    build.cluster()
    client = Client(enforce_csrf_checks=True, raise_request_exception=False)
    form = form_with(client.get("/en/members/register/"), "contact") | {"contact": "firm@example.org"}

    with connection.execute_wrapper(full_disk):
        response = client.post("/en/members/register/", form)

    assert (response.status_code, "run out of disk space" in response.text) == (503, True)
    again = form_with(response, "kept_form")
    assert again["contact"] == ["firm@example.org"]
    assert client.post("/en/members/register/", again).status_code == 302


def test_a_portal_with_a_full_disk_is_not_ready(client, monkeypatch, tmp_path):
    monkeypatch.setattr(disk_space, "database_folder", lambda: tmp_path)
    assert client.get("/readyz").status_code == 200
    monkeypatch.setattr(disk_space, "FULL_BELOW", 2**60)

    response = client.get("/readyz")

    assert (response.status_code, response.json()["database"]) == (503, "disk full")
