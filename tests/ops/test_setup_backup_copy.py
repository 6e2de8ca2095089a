"""Setup asks an office for the folder of the backups' second copy."""

import pytest

from core.env_file import read_text, values_in
from ops.setup import NOT_WORKING, Stop, backup_copy, parsers, steps, wizard
from ops.setup.database import Found

pytestmark = pytest.mark.usefixtures("english")
FLAGS = {
    "site": "localhost",
    "database": "sqlite",
    "mail": "none",
    "sms": "none",
    "backup_key": "the key that is on paper",
}


@pytest.fixture(autouse=True)
def working_portal(monkeypatch, tmp_path):
    """A database that has its administrator and cluster, so that nothing else is asked."""
    found = Found("SQLite", administrators=1, cluster="Cluster")
    monkeypatch.setattr(steps, "try_database", lambda _url: found)
    monkeypatch.setattr(wizard, "try_database", lambda _url: found)
    monkeypatch.setattr(backup_copy, "data_folder", lambda: tmp_path)


@pytest.fixture
def drive(tmp_path):
    (tmp_path / "USB").mkdir()
    return tmp_path / "USB" / "portal"


def stored(session):
    return values_in(read_text(session.notes.file)).get("BACKUP_COPY")


def output(session):
    return "\n".join(session.notes.said)


def test_folder_is_created_and_stored(session, drive):
    session([str(drive)], **FLAGS)

    assert stored(session) == str(drive)
    assert list(drive.iterdir()) == []
    assert "on the portal’s own disk" in output(session)


@pytest.mark.parametrize("is_asking", [True, False])
def test_empty_answer_is_allowed(session, is_asking):
    session([""], is_asking=is_asking, **FLAGS)

    assert stored(session) is None


def test_server_is_not_asked(session):
    session([], **FLAGS | {"site": "portal.example.ir"})

    assert "another drive" not in output(session)


def test_server_takes_the_flag(session, drive):
    session(is_asking=False, backup_copy=str(drive), **FLAGS | {"site": "portal.example.ir"})

    assert stored(session) == str(drive)


def test_existing_folder_is_the_default(session, drive):
    session([str(drive)], **FLAGS)

    session([""], existing="change", **FLAGS)

    assert f"[{drive}]" in output(session)
    assert stored(session) == str(drive)


def test_dash_removes_the_folder(session, drive):
    session([str(drive)], **FLAGS)

    session(["-"], existing="change", **FLAGS)

    assert stored(session) is None


def test_script_keeps_an_unplugged_drive(session, drive):
    session([str(drive)], **FLAGS)
    drive.rmdir()
    drive.parent.rmdir()

    session(is_asking=False, existing="change", **FLAGS)

    assert stored(session) == str(drive)


def test_kept_settings_get_the_missing_copy(session, drive):
    session([""], **FLAGS)
    before = values_in(read_text(session.notes.file))

    session([str(drive)], existing="keep")
    session([], existing="keep")

    assert values_in(read_text(session.notes.file)) == before | {"BACKUP_COPY": str(drive)}


def test_unplugged_drive_is_asked_again(session, drive, tmp_path):
    session([f"{tmp_path}/unplugged/portal", "2", str(drive)], **FLAGS)

    assert "Check that the drive is plugged in" in output(session)
    assert stored(session) == str(drive)


def test_failed_folder_can_be_skipped(session, drive):
    drive.write_text("a file")

    session([str(drive), "3"], **FLAGS)

    assert "Nothing can be written to" in output(session)
    assert stored(session) is None


def test_read_only_drive_stops_a_script(session, drive, monkeypatch):
    def refuse(_path):
        raise OSError(30, "Read-only file system")

    monkeypatch.setattr(backup_copy, "private_file", refuse)

    with pytest.raises(Stop) as stop:
        session(is_asking=False, backup_copy=str(drive), **FLAGS)

    assert stop.value.code == NOT_WORKING
    assert "Read-only file system" in output(session)
    assert not session.notes.file.exists()


@pytest.mark.parametrize(("owner", "is_taken"), [("ours", True), ("another", False)])
def test_another_portals_folder_is_refused(session, drive, tmp_path, owner, is_taken):
    for folder, name in [(tmp_path / "backups", "ours"), (drive, owner)]:
        folder.mkdir()
        (folder / ".portal").write_text(name)

    session([str(drive), "3"], **FLAGS)

    assert (stored(session) == str(drive)) is is_taken
    assert ("holds another portal’s backups" in output(session)) is not is_taken


@pytest.mark.parametrize("typed", ["/media/My USB", " '/media/My USB/' ", "file:///media/My%20USB", "~/My USB"])
def test_path_as_people_paste_it(typed, monkeypatch):
    monkeypatch.setenv("HOME", "/media")

    assert parsers.read_folder(typed) == "/media/My USB"


@pytest.mark.parametrize("typed", ["no", "E:\\backups", "usb/portal", "~nobody-here/usb"])
def test_relative_path_is_refused(typed):
    with pytest.raises(ValueError, match="full path"):
        parsers.read_folder(typed)
