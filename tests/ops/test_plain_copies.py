"""Unencrypted backups leave the second copy's folder once an encrypted one there has been read back."""

from io import StringIO

import pytest
from django.core.management import call_command

from cluster_portal.launcher import is_backup_due
from ops.backups import encryption, plain_copies, second_copy
from ops.backups.retention import time_of
from ops.backups.second_copy import OWNER, copy_away
from ops.backups.settings_file import settings_in_use
from tests.support.backup_files import KEY, OTHER_KEY, write_backup_file

OURS = "SECRET_KEY=ours\n"


@pytest.fixture(autouse=True)
def drive(tmp_path, settings, backup_folder, monkeypatch):
    monkeypatch.setattr(encryption, "WORK", 2)
    settings.SECRET_KEY = "ours"
    settings.BACKUP_KEY = KEY
    settings.BACKUP_COPY = str(tmp_path / "USB")
    return tmp_path / "USB"


@pytest.fixture
def plain(drive):
    return write_backup_file(drive, settings=OURS)


@pytest.fixture
def sealed(backup_folder):
    return write_backup_file(backup_folder, day=9, key=KEY, settings=OURS)


def test_only_our_plain_copies_are_deleted(drive, backup_folder, plain, sealed):
    local = write_backup_file(backup_folder, settings=OURS)
    others = [
        write_backup_file(drive, day=2),
        write_backup_file(drive, day=3, key=OTHER_KEY, settings=OURS),
        write_backup_file(drive, day=4, key=KEY, settings=OURS).rename(drive / "portal-20261204T090000Z.tar"),
        write_backup_file(drive, day=5, settings=OURS).rename(drive / "before the audit.tar"),
    ]

    assert copy_away(sealed) == []

    assert set(drive.iterdir()) == {*others, drive / sealed.name, drive / OWNER}
    assert local.exists()


@pytest.mark.django_db(transaction=True)
def test_only_copy_moves_to_the_local_folder(backup_folder, plain):
    content = plain.read_bytes()

    call_command("backup", stdout=StringIO())

    assert not plain.exists()
    assert (backup_folder / plain.name).read_bytes() == content


def test_damaged_local_copy_is_replaced(backup_folder, plain, sealed):
    content = plain.read_bytes()
    (backup_folder / plain.name).write_bytes(bytes(len(content)))

    copy_away(sealed)

    assert (backup_folder / plain.name).read_bytes() == content


def test_damaged_copy_replaces_nothing(backup_folder, plain, sealed):
    content = plain.read_bytes()
    (backup_folder / plain.name).write_bytes(content)
    plain.write_bytes(content.replace(b"auth_group", b"auth_grouq"))

    copy_away(sealed)

    assert not plain.exists()
    assert (backup_folder / plain.name).read_bytes() == content


def test_only_copy_stays_without_room(backup_folder, plain, sealed, monkeypatch):
    monkeypatch.setattr(plain_copies, "is_in_reserve", lambda _folder, _size: True)

    [fault] = copy_away(sealed)

    assert f"has no room for {plain.name}" in fault
    assert plain.exists()
    assert not (backup_folder / plain.name).exists()


def test_copy_from_before_a_new_secret_key_is_ours(drive, backup_folder, sealed):
    write_backup_file(backup_folder, settings="SECRET_KEY=lost\n")
    copy = write_backup_file(drive, settings="SECRET_KEY=lost\n")

    copy_away(sealed)

    assert not copy.exists()


@pytest.mark.parametrize("length", [encryption.HEADER, -1])
def test_unreadable_copy_deletes_nothing(plain, sealed, monkeypatch, length):
    monkeypatch.setattr(second_copy.shutil, "copyfileobj", lambda file, out, _size: out.write(file.read()[:length]))

    [fault] = copy_away(sealed)

    assert "could not be read back" in fault
    assert plain.exists()


def test_plain_backup_deletes_nothing(backup_folder, plain, settings):
    settings.BACKUP_KEY = ""

    copy_away(write_backup_file(backup_folder, day=9, settings=OURS))

    assert plain.exists()


def test_damaged_database_deletes_nothing(plain, sealed):
    copy_away(sealed, prunes=False)

    assert plain.exists()


def test_another_portals_folder_is_left_alone(drive, plain, sealed):
    (drive / OWNER).write_text("the old computer")

    copy_away(sealed)

    assert plain.exists()


def test_local_folder_as_the_copy_keeps_its_backups(drive, backup_folder, sealed):
    drive.symlink_to(backup_folder)
    local = write_backup_file(backup_folder, settings=OURS)

    copy_away(sealed)

    assert local.exists()


@pytest.mark.parametrize(("key", "is_due"), [("", True), (OTHER_KEY, True), (KEY, False)])
def test_new_key_gets_a_backup_at_once(backup_folder, settings, key, is_due):
    settings.BACKUP_COPY = ""
    last = write_backup_file(backup_folder, key=key, settings=settings_in_use())

    assert is_backup_due(time_of(last)) is is_due
