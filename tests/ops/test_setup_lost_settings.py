"""Setup takes a lost ``.env`` from the newest backup, so that the secret key and the backup key stay."""

from unittest.mock import Mock

import pytest

from core.env_file import read_text, values_in
from ops.backups.paper import is_paper_check_due
from ops.setup import INTERRUPTED, Stop, backup_copy, bootstrap, steps, wizard
from ops.setup.database import Found
from tests.support.backup_files import KEY, OTHER_KEY, PERSIAN_KEY, write_backup_file

pytestmark = pytest.mark.usefixtures("english")
FLAGS = {"site": "localhost", "database": "sqlite", "mail": "none", "sms": "none"}
LOST = "SECRET_KEY=old\nSECRET_KEY_FALLBACKS=older\nSITE_URL=http://localhost:8140\nMAIL_PER_HOUR=40\n"
CONSEQUENCE = "authenticator apps and links already sent stop working"


@pytest.fixture(autouse=True)
def working_portal(monkeypatch, tmp_path):
    found = Found("SQLite", administrators=1, cluster="Cluster")
    monkeypatch.setattr(steps, "try_database", lambda _url: found)
    monkeypatch.setattr(wizard, "try_database", lambda _url: found)
    monkeypatch.setattr(backup_copy, "data_folder", lambda: tmp_path)


def stored(session):
    return values_in(read_text(session.notes.file))


def output(session):
    return "\n".join(session.notes.said)


@pytest.mark.parametrize("is_asking", [True, False])
@pytest.mark.parametrize("left", [None, b"", bytes(300), b"SECRET_KEY=\n"])
def test_plain_backup_gives_the_settings(session, backup_folder, is_asking, left):
    write_backup_file(backup_folder, settings=LOST)
    if left is not None:
        session.notes.file.write_bytes(left)

    session([""], is_asking=is_asking)

    assert values_in(LOST).items() <= stored(session).items()


def test_recovered_settings_have_their_date(session, backup_folder):
    write_backup_file(backup_folder, day=3, settings=LOST)

    session([""])

    assert "They are the settings of 3 December 2026, 12:30." in output(session)


def test_servers_settings_are_kept_without_a_question(session, backup_folder):
    text = "SECRET_KEY=old\nSITE_URL=https://portal.example.ir\nALLOWED_HOSTS=portal.example.ir,www.example.ir\n"
    write_backup_file(backup_folder, settings=text)

    session()

    assert stored(session) == values_in(text)


def test_environment_still_names_the_database(session, backup_folder, monkeypatch):
    tried = Mock(return_value=Found("SQLite", administrators=1, cluster="Cluster"))
    monkeypatch.setattr(wizard, "try_database", tried)
    write_backup_file(backup_folder, settings=f"{LOST}DATABASE_URL=sqlite:///former.db\n")
    bootstrap.given["DATABASE_URL"] = "sqlite:///present.db"

    session([""])

    tried.assert_called_once_with("sqlite:///present.db")


def test_copied_template_gives_way(session, backup_folder):
    write_backup_file(backup_folder, settings=LOST)
    session.notes.file.write_text(bootstrap.EXAMPLE.read_text())

    session([""])

    assert values_in(LOST).items() <= stored(session).items()


def test_flags_change_the_recovered_settings(session, backup_folder):
    write_backup_file(backup_folder, settings=LOST)

    session([""], **FLAGS)

    assert stored(session)["SITE_URL"] == "http://localhost:8000"
    assert stored(session)["SECRET_KEY"] == "old"


def test_found_paper_beats_the_interrupted_answers(session, backup_folder):
    write_backup_file(backup_folder, key=KEY, settings=LOST)
    with pytest.raises(Stop):
        session(["none", "", ""])

    session([KEY, "", "", "", "", ""], existing="change")

    assert values_in(LOST).items() <= stored(session).items()


def test_paper_opens_a_sealed_backup(session, backup_folder, tmp_path):
    write_backup_file(backup_folder, key=KEY, settings=f"{LOST}BACKUP_COPY={tmp_path}/USB\n")

    session(["", OTHER_KEY, PERSIAN_KEY, ""], **FLAGS)

    assert output(session).count("That key does not open the backup") == 2
    assert stored(session)["SECRET_KEY"] == "old"
    assert stored(session)["BACKUP_KEY"] == KEY
    assert stored(session)["BACKUP_COPY"] == f"{tmp_path}/USB"
    assert not is_paper_check_due(KEY)


def test_remaining_key_opens_the_backup(session, backup_folder):
    write_backup_file(backup_folder, key=KEY, settings=LOST)
    session.notes.file.write_text(f"BACKUP_KEY={KEY}\n")

    session([""], **FLAGS)

    assert stored(session)["SECRET_KEY"] == "old"


def test_declined_key_stays_declined(session, backup_folder, tmp_path):
    write_backup_file(backup_folder, settings=f"{LOST}BACKUP_COPY={tmp_path}/USB\nBACKUP_UNENCRYPTED=1\n")

    session([""], **FLAGS)

    assert stored(session)["BACKUP_UNENCRYPTED"] == "1"
    assert "BACKUP_KEY" not in stored(session)


def test_script_gives_the_key(session, backup_folder):
    write_backup_file(backup_folder, key=KEY, settings=LOST)

    session(is_asking=False, backup_key=KEY, **FLAGS)

    assert stored(session)["SECRET_KEY"] == "old"
    assert stored(session)["BACKUP_KEY"] == KEY
    assert CONSEQUENCE not in output(session)


def test_scripts_mistyped_key_changes_nothing(session, backup_folder):
    write_backup_file(backup_folder, key=KEY, settings=LOST)

    with pytest.raises(Stop, match="BACKUP_KEY does not open"):
        session(is_asking=False, backup_key=OTHER_KEY, **FLAGS)

    assert not session.notes.file.exists()


@pytest.mark.parametrize("how", [{}, {"is_asking": False}, {"is_asking": False, "backup_key": "none"}])
def test_setup_goes_on_without_the_paper(session, backup_folder, how):
    write_backup_file(backup_folder, day=1, settings="SECRET_KEY=replaced\n")
    write_backup_file(backup_folder, day=2, key=KEY, settings=LOST)

    session(["none", ""], **how, **FLAGS)

    assert CONSEQUENCE in output(session)
    assert len(stored(session)["SECRET_KEY"]) > 50


def test_nothing_is_written_while_she_looks_for_the_paper(session, backup_folder):
    write_backup_file(backup_folder, key=KEY, settings=LOST)

    with pytest.raises(Stop) as stop:
        session([], **FLAGS)

    assert stop.value.code == INTERRUPTED
    assert not session.notes.file.exists()


@pytest.mark.parametrize(
    ("key", "damage"),
    [
        ("", lambda content: content.replace(b"KEY=old\n", b"KEY=olx\n")),
        ("", lambda content: content.replace(b"KEY=old\n", b"KEY=ol\xe4\n")),
        ("", lambda content: content.replace(b'"sha256"', b"garbage!")),
        (KEY, lambda content: bytes(len(content))),
        (KEY, lambda content: content[:-100]),
    ],
)
def test_damaged_backup_is_skipped(session, backup_folder, key, damage):
    write_backup_file(backup_folder, day=1, key=key, settings=LOST)
    file = write_backup_file(backup_folder, day=2, key=key, settings=LOST)
    file.write_bytes(damage(file.read_bytes()))

    session([key, ""])

    assert f"{file} cannot be read" in output(session)
    assert stored(session)["SECRET_KEY"] == "old"


def test_without_a_backup_she_is_told_before_anything_is_written(session, backup_folder):
    with pytest.raises(Stop):
        session([], **FLAGS)

    assert CONSEQUENCE in output(session)
    assert "restore --only-settings FILE" in output(session)
    assert not session.notes.file.exists()


def test_new_portal_has_lost_nothing(session, backup_folder, monkeypatch):
    monkeypatch.setattr(steps, "try_database", lambda _url: Found("SQLite"))

    with pytest.raises(Stop):
        session([], **FLAGS)

    assert CONSEQUENCE not in output(session)


def test_lost_database_still_leads_to_the_restore(session, backup_folder, monkeypatch):
    monkeypatch.setattr(wizard, "try_database", lambda _url: Found("SQLite"))
    write_backup_file(backup_folder, settings=LOST)

    with pytest.raises(Stop, match="The database has no data"):
        session()

    assert not session.notes.file.exists()


def test_developers_settings_are_not_taken(session, backup_folder):
    write_backup_file(backup_folder, settings="DEBUG=1\n")

    session([""], **FLAGS)

    assert "DEBUG" not in stored(session)


def test_settings_in_the_environment_are_not_lost(session, backup_folder):
    write_backup_file(backup_folder, settings=LOST)
    bootstrap.given["SECRET_KEY"] = "from the environment"

    session([""], **FLAGS)

    assert "MAIL_PER_HOUR" not in stored(session)
