"""What ``setup`` and ``restore`` say about the folder on Windows, and the script that they write into it."""

from pathlib import PureWindowsPath

import pytest
from django.core.management import call_command
from django.utils.translation import override

from ops import start_script
from ops.backups.create import make_backup
from ops.management.commands import restore
from ops.setup import steps
from ops.setup.database import Found
from ops.setup.location import location_warning
from tests.filing.other_places import empty_place

pytestmark = pytest.mark.usefixtures("english")


@pytest.fixture(autouse=True)
def package(monkeypatch, tmp_path):
    monkeypatch.setenv("PORTAL_FOLDER", str(tmp_path))
    monkeypatch.setenv("USERPROFILE", r"C:\Users\Ali")
    monkeypatch.setenv("ONEDRIVECOMMERCIAL", r"C:\Users\Ali\OneDrive - Office")
    monkeypatch.setattr(start_script, "IS_INSTALLED", True)
    monkeypatch.setattr(steps, "try_database", lambda _url: Found("SQLite", administrators=1, cluster="Cluster"))


@pytest.mark.parametrize(
    ("folder", "risk"),
    [
        (r"D:\portal", "outside your user folder"),
        (r"C:\Users\Alireza\portal", "outside your user folder"),
        (r"\\server\share\portal", "network drive"),
        (r"C:\Users\Ali\OneDrive - Office\Desktop", "under OneDrive"),
    ],
)
def test_unsafe_folder_is_named(windows, folder, risk):
    assert risk in location_warning(PureWindowsPath(folder))


def test_profile_is_safe(windows):
    assert location_warning(PureWindowsPath(r"c:\users\ali\my-cluster")) == ""


def test_setup_on_windows(windows, session, tmp_path):
    output = "\n".join(session(is_asking=False).said)

    assert output.startswith("Warning:")
    assert "only you" not in output
    assert f"double-click {tmp_path / start_script.NAME}" in output
    assert b"start --open\r\n" in (tmp_path / start_script.NAME).read_bytes()


def test_setup_on_linux(session, tmp_path):
    output = "\n".join(session(is_asking=False).said)

    assert "Warning" not in output
    assert "only you" in output
    assert not (tmp_path / start_script.NAME).exists()


@pytest.mark.sqlite
@pytest.mark.django_db(transaction=True)
def test_restore_on_windows(windows, backup_folder, monkeypatch, tmp_path, capsys):
    monkeypatch.setattr(restore.Command, "finish", lambda _command: None)
    backup = make_backup().backup.place
    with empty_place(tmp_path), override("fa"):
        call_command("restore", str(backup))

    assert "outside your user folder" in capsys.readouterr().err
    assert (tmp_path / start_script.NAME).exists()


@pytest.mark.parametrize(
    ("python", "written"),
    [
        (r"C:\خوشه ما\.venv\Scripts\python.exe", r".venv\Scripts\python.exe"),
        (r"C:\R&D 50%\python.exe", r"C:\R&D 50%%\python.exe"),
    ],
)
def test_script_finds_python(python, written):
    script = start_script.render_script(PureWindowsPath(r"C:\خوشه ما"), PureWindowsPath(python))
    assert f'\n"{written}" -P -m ' in script
