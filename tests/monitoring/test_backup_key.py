"""To do asks for a backup key, and once a year for its paper."""

import datetime as dt

import pytest
import time_machine
from django.utils import timezone

from core.hosting import RELEASE
from ops.backups.paper import is_paper_check_due, record_paper_check
from ops.monitoring.backup_key import waiting_items
from tests.support import build
from tests.support.backup_files import KEY, OTHER_KEY, PERSIAN_KEY
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
PAGE = "/en/admin/watch/key/"
SET_KEY = "Set a backup key"
CHECK_PAPER = "Check the backup key on your paper"


@pytest.fixture(autouse=True)
def backup_folder(settings, tmp_path):
    settings.BACKUP_ROOT = tmp_path / "backups"


def titles(user):
    return [item.title for item in waiting_items(user)]


@pytest.mark.parametrize(
    ("copy", "is_declined", "release", "expected"),
    [
        ("/media/usb", False, "", [SET_KEY]),
        ("/media/usb", True, "", []),
        ("", False, "", []),
        ("", True, "hosted", [SET_KEY]),
    ],
)
def test_missing_key_is_asked_for(administrator, settings, monkeypatch, copy, is_declined, release, expected):
    settings.BACKUP_COPY = copy
    settings.BACKUP_UNENCRYPTED = is_declined
    monkeypatch.setenv(RELEASE, release)

    assert titles(administrator) == expected


def test_only_the_administrator_is_asked(settings):
    settings.BACKUP_KEY = KEY

    assert titles(build.user("member")) == []


@pytest.mark.parametrize(("days", "expected"), [(364, []), (366, [CHECK_PAPER]), (-30, [CHECK_PAPER])])
def test_paper_is_checked_once_a_year(administrator, settings, days, expected):
    settings.BACKUP_KEY = KEY
    record_paper_check(KEY)

    with time_machine.travel(timezone.now() + dt.timedelta(days=days)):
        assert titles(administrator) == expected


def test_changed_key_needs_its_own_paper(administrator, settings):
    record_paper_check(OTHER_KEY)
    settings.BACKUP_KEY = KEY

    assert titles(administrator) == [CHECK_PAPER]


def test_right_key_ends_the_task(client, administrator, settings):
    settings.BACKUP_KEY = KEY
    client.force_login(administrator)
    assert PAGE in client.get("/en/admin/").text

    page = submit_form(client, PAGE, {"key": PERSIAN_KEY}, button="Check the key")

    assert "The key on your paper is right." in page.text
    assert PAGE not in client.get("/en/admin/").text


def test_wrong_key_keeps_the_task(client, administrator, settings):
    settings.BACKUP_KEY = KEY
    client.force_login(administrator)

    page = submit_form(client, PAGE, {"key": OTHER_KEY}, button="Check the key")

    assert "This is not the present key." in page.text
    assert "setup --existing key" in page.text
    assert KEY not in page.text
    assert is_paper_check_due(KEY)


def test_page_without_a_key_leads_to_help(client, administrator):
    client.force_login(administrator)

    assert client.get(PAGE).url == "/en/admin/help/backups/#key"
