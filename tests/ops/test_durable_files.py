"""Small files that the next start depends on: each is synced before it gets its name, and so is that name."""

import os
from unittest import mock

import pytest
from django.core.files.base import ContentFile

from cluster_portal import command
from core import maintenance, system
from deploy import first_settings
from filing.storage import FolderStorage
from ops import start_script
from ops.backups.second_copy import OWNER, claim_folder, write_copy
from tests.support.live import free_port
from tests.support.syncs import record_syncs


@pytest.fixture
def synced(monkeypatch):
    return record_syncs(monkeypatch)


def test_maintenance_flag_is_durable(media, synced):
    maintenance.begin()
    assert synced == [media / "maintenance.new", media]

    synced.clear()
    maintenance.end()
    assert synced == [media]


def test_mark_of_a_backup_folder_is_durable(tmp_path, synced):
    claim_folder(tmp_path, "ours")
    assert synced == [tmp_path / f"{OWNER}.new", tmp_path]


@pytest.mark.parametrize("left", [b"", bytes(32)])
def test_lost_mark_blocks_no_copy(tmp_path, left):
    backup = tmp_path / "portal-20270104T090000Z.tar"
    backup.touch()
    usb = tmp_path / "usb"
    usb.mkdir()
    (usb / OWNER).write_bytes(left)

    write_copy(backup, usb)

    assert (usb / backup.name).exists()
    assert (usb / OWNER).read_text() == (tmp_path / OWNER).read_text()


def test_new_port_is_stored_durably(tmp_path, synced):
    real = tmp_path / "real.env"
    real.write_text("SITE_URL=http://localhost:8000\n")
    (tmp_path / ".env").symlink_to(real)
    port = free_port()

    with mock.patch.dict(os.environ, {"ENV_FILE": str(tmp_path / ".env")}, clear=True):
        command.choose_port(str(port))

    assert synced == [tmp_path / "real.env.new", tmp_path]
    assert real.read_text() == f"SITE_URL=http://localhost:{port}\n"


def test_first_settings_of_a_server_are_synced(tmp_path, synced, monkeypatch):
    answers = iter(["portal.example.org", "mail.example.org", "", "portal@example.org"])
    monkeypatch.setattr("builtins.input", lambda _question: next(answers))

    first_settings.main(tmp_path / ".env")

    assert synced == [tmp_path / ".env"]


def test_start_script_is_durable(windows, tmp_path, synced, monkeypatch):
    monkeypatch.setattr(start_script, "IS_INSTALLED", True)
    monkeypatch.setenv("PORTAL_FOLDER", str(tmp_path))

    script = start_script.write_start_script()

    assert synced == [script]

    start_script.write_start_script()  # unchanged, so it is not put at risk
    assert synced == [script]

    script.write_bytes(b"")
    with script.open("rb") as running:
        start_script.write_start_script()
        assert b"start --open" in running.read()


def test_windows_flush_allows_for_a_quick_reader(windows, media, monkeypatch):
    """A new web process deletes a finished flag at once."""
    monkeypatch.setattr(system, "replace_file", lambda source, _target: source.unlink())
    maintenance.finish()
    assert maintenance.read() is None


def test_windows_flushes_an_upload_under_its_name(windows, media, synced):
    FolderStorage().save("files/ab/abc", ContentFile(b"minutes"))
    assert synced[1:] == [media / "files/ab/abc"]
