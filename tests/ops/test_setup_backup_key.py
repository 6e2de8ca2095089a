"""Setup has the backup key written down, and never makes one unseen or replaces one."""

import pytest

from core.env_file import read_text, values_in
from core.hosting import RELEASE
from ops.backups.paper import is_paper_check_due
from ops.setup import INTERRUPTED, WRONG_ANSWER, Stop, backup_copy, backup_key, bootstrap, steps, wizard
from ops.setup.database import Found
from tests.support.backup_files import KEY, OTHER_KEY, PERSIAN_KEY, write_backup_file

pytestmark = pytest.mark.usefixtures("english", "backup_folder")
FLAGS = {"site": "localhost", "database": "sqlite", "mail": "none", "sms": "none"}


@pytest.fixture(autouse=True)
def working_portal(monkeypatch, tmp_path):
    found = Found("SQLite", administrators=1, cluster="Cluster")
    monkeypatch.setattr(steps, "try_database", lambda _url: found)
    monkeypatch.setattr(wizard, "try_database", lambda _url: found)
    monkeypatch.setattr(backup_copy, "data_folder", lambda: tmp_path)
    monkeypatch.setattr(backup_key, "make_key", lambda: KEY)


@pytest.fixture
def drive(tmp_path):
    return str(tmp_path / "USB")


def write_settings(session, **values):
    lines = {"SECRET_KEY": "secret", "SITE_URL": "http://localhost:8000"} | values
    session.notes.file.write_text("".join(f"{name}={value}\n" for name, value in lines.items()))


def stored(session, name="BACKUP_KEY"):
    return values_in(read_text(session.notes.file)).get(name)


def output(session):
    return "\n".join(session.notes.said)


@pytest.mark.parametrize("typed", [KEY, PERSIAN_KEY, KEY.replace("-", "")])
def test_key_is_typed_back(session, drive, typed):
    session([drive, typed], **FLAGS)

    assert KEY in output(session)
    assert stored(session) == KEY
    assert not is_paper_check_due(KEY)


@pytest.mark.parametrize("typed", ["", "-", "no", "2", KEY[:-1] + "5", OTHER_KEY])
def test_other_answers_settle_nothing(session, drive, typed):
    with pytest.raises(Stop) as stop:
        session([drive, typed], **FLAGS)

    assert stop.value.code == INTERRUPTED
    assert "That is not the key" in output(session)
    assert not session.notes.file.exists()


def test_interrupted_setup_shows_the_same_key(session, drive, monkeypatch):
    with pytest.raises(Stop):
        session([drive], **FLAGS)
    monkeypatch.setattr(backup_key, "make_key", lambda: OTHER_KEY)

    session([drive, KEY], **FLAGS)

    assert stored(session) == KEY


def test_declining_is_stored(session, drive):
    session([drive, " None"], **FLAGS)
    session([], existing="keep")

    assert stored(session) is None
    assert stored(session, "BACKUP_UNENCRYPTED") == "1"


def test_no_folder_means_no_key(session):
    session([""], **FLAGS)

    assert stored(session) is None


def test_kept_folder_gets_the_missing_key(session, drive):
    write_settings(session, BACKUP_COPY=drive)

    session([KEY], existing="keep")

    assert stored(session) == KEY


@pytest.mark.parametrize("is_asking", [True, False])
@pytest.mark.parametrize("variable", ["", KEY, "none"])
def test_stored_key_is_never_replaced(session, drive, is_asking, variable):
    write_settings(session, BACKUP_KEY=OTHER_KEY)
    bootstrap.given["BACKUP_KEY"] = variable

    session(is_asking=is_asking, existing="change", backup_copy=drive, backup_key=variable, **FLAGS)

    assert stored(session) == OTHER_KEY
    assert OTHER_KEY not in output(session)


def test_script_stores_the_environments_key(session, drive):
    session(is_asking=False, backup_copy=drive, backup_key=OTHER_KEY, **FLAGS)

    assert stored(session) == OTHER_KEY
    assert is_paper_check_due(OTHER_KEY)


@pytest.mark.parametrize("given", [{}, {"backup_key": "short"}])
def test_script_with_a_new_folder_needs_a_key(session, drive, given):
    with pytest.raises(Stop, match="The copies need a key") as stop:
        session(is_asking=False, backup_copy=drive, **given, **FLAGS)

    assert stop.value.code == WRONG_ANSWER
    assert not session.notes.file.exists()


def test_script_may_repeat_its_old_folder(session, drive):
    write_settings(session, BACKUP_COPY=drive)

    session(is_asking=False, existing="keep", backup_copy=drive)

    assert stored(session) is None
    assert stored(session, "BACKUP_UNENCRYPTED") is None


def test_script_can_decline(session, drive):
    session(is_asking=False, backup_copy=drive, backup_key="none", **FLAGS)

    assert stored(session) is None
    assert stored(session, "BACKUP_UNENCRYPTED") == "1"


def test_platforms_key_stays_a_variable(session, monkeypatch):
    monkeypatch.setenv(RELEASE, "release")
    write_settings(session, SITE_URL="https://portal.example.ir")

    session(is_asking=False, existing="keep", backup_key=KEY)

    assert stored(session) is None


@pytest.mark.parametrize("values", [{"BACKUP_KEY": OTHER_KEY}, {"BACKUP_KEY": "$PAPER_KEY", "PAPER_KEY": OTHER_KEY}])
def test_present_key_is_shown_again(session, values):
    write_settings(session, **values)
    before = session.notes.file.read_text()

    session(["4"])

    assert OTHER_KEY in output(session)
    assert session.notes.file.read_text() == before
    assert session.notes.told is None


def test_declined_key_can_be_made_later(session, drive):
    write_settings(session, BACKUP_COPY=drive, BACKUP_UNENCRYPTED="1")

    session([KEY], existing="key")

    assert stored(session) == KEY
    assert stored(session, "BACKUP_UNENCRYPTED") is None


@pytest.mark.parametrize(("is_hosted", "expected"), [(False, OTHER_KEY), (True, None)])
def test_variables_key_is_shown_and_stored(session, monkeypatch, is_hosted, expected):
    monkeypatch.setenv(RELEASE, "release" if is_hosted else "")
    write_settings(session)
    bootstrap.given["BACKUP_KEY"] = OTHER_KEY

    session(is_asking=False, existing="key", backup_key=OTHER_KEY)

    assert OTHER_KEY in output(session)
    assert stored(session) == expected


def test_variable_replaces_no_shown_key(session):
    write_settings(session, BACKUP_KEY=KEY)
    bootstrap.given["BACKUP_KEY"] = OTHER_KEY

    session(is_asking=False, existing="key", backup_key=OTHER_KEY)

    assert stored(session) == KEY


def test_script_is_never_given_a_new_key(session):
    write_settings(session)

    with pytest.raises(Stop, match="The copies need a key"):
        session(is_asking=False, existing="key")


def test_earlier_key_is_taken_from_its_paper(session, drive, backup_folder):
    write_settings(session)
    write_backup_file(backup_folder, key=OTHER_KEY)

    session([drive, "not that key at all", OTHER_KEY], existing="change", **FLAGS)

    assert stored(session) == OTHER_KEY


def test_zeroed_settings_are_written_again(session, drive):
    session.notes.file.write_bytes(bytes(300))

    session([drive, KEY], **FLAGS)

    assert stored(session) == KEY


def test_deletion_is_announced_before_the_answer(session, drive, tmp_path):
    write_backup_file(tmp_path / "USB")

    with pytest.raises(Stop):
        session([drive], **FLAGS)

    assert f"unencrypted backups in {drive} are deleted" in output(session)
