"""No command begins an empty portal beside backups that have data."""

import os
from unittest.mock import Mock

import pytest
from django.core.management import CommandError, call_command

from cluster_portal import recovery
from core.command_name import COMMAND
from ops.backups.lost_data import describe_lost_data
from ops.demo import startup
from ops.management.commands import migrate
from ops.setup import NOT_WORKING, WRONG_ANSWER, Problem, Stop, backup_copy, steps, wizard
from ops.setup.database import Found
from tests.support import build, prepared_databases
from tests.support.backup_files import KEY, write_backup_file

pytestmark = pytest.mark.usefixtures("english", "backup_folder")
FLAGS = {"site": "localhost", "database": "sqlite", "mail": "none", "sms": "none", "cluster": "later"}
FLAGS |= {"admin_name": "Clerk", "admin": "09161234567", "admin_password": "three blue rivers"}
REFUSAL = "The database is missing or empty, but there are backups"


@pytest.fixture
def found(monkeypatch, tmp_path):
    """What setup finds in the database: ``found[0]``, at first nothing."""
    results = [Found("SQLite")]
    monkeypatch.setattr(steps, "try_database", lambda _url: results[0])
    monkeypatch.setattr(wizard, "try_database", lambda _url: results[0])
    monkeypatch.setattr(backup_copy, "data_folder", lambda: tmp_path)
    return results


@pytest.mark.parametrize("is_asking", [True, False])
@pytest.mark.parametrize("existing", ["keep", "change"])
@pytest.mark.parametrize("folder", ["own", "USB"])
def test_setup_names_the_restore(session, found, tmp_path, is_asking, existing, folder):
    text = f"SECRET_KEY=secret\nBACKUP_ROOT={tmp_path}/own\nBACKUP_COPY={tmp_path}/USB\n"
    session.notes.file.write_text(text)
    write_backup_file(tmp_path / folder)
    newest = write_backup_file(tmp_path / folder, day=2)

    with pytest.raises(Stop) as stop:
        session(is_asking=is_asking, existing=existing, **FLAGS)

    assert stop.value.code == WRONG_ANSWER
    assert str(stop.value).endswith(f" restore {newest}")
    assert session.notes.told is None
    assert session.notes.file.read_text() == text


def test_setup_without_settings_stops_at_a_sealed_backup(session, found, backup_folder):
    backup = write_backup_file(backup_folder, key=KEY)

    with pytest.raises(Stop, match=backup.name):
        session(is_asking=False, **FLAGS)

    assert not session.notes.file.exists()


def test_new_portal_cannot_take_a_drive_with_backups(session, found, tmp_path):
    backup = write_backup_file(tmp_path / "USB")

    with pytest.raises(Stop) as stop:
        session(is_asking=False, backup_copy=str(backup.parent), backup_key=KEY, **FLAGS)

    assert stop.value.code == NOT_WORKING
    assert session.notes.said[-1].endswith(f" restore {backup}")


@pytest.mark.parametrize(("stored", "option"), [("", ""), ("SECRET_KEY=new\n", " --with-settings")])
def test_restore_command_names_the_new_drive(session, found, tmp_path, stored, option):
    drive = tmp_path / "new USB"
    backup = write_backup_file(drive, settings="SECRET_KEY=old\nBACKUP_COPY=/media/lost\n")
    (drive / ".portal").write_text("the lost computer")
    session.notes.file.write_text(stored)

    with pytest.raises(Stop):
        session(is_asking=False, existing="change", backup_copy=str(drive), **FLAGS)

    restore, release = session.notes.said[-1].splitlines()
    assert restore.endswith(f"run: BACKUP_COPY='{drive}' {COMMAND} restore{option} '{backup}'")
    assert release.endswith(f"rm -f '{drive}/.portal'")


def test_empty_portals_backup_is_passed_over(session, found, backup_folder):
    real = write_backup_file(backup_folder)
    write_backup_file(backup_folder, day=2, users=0)

    with pytest.raises(Stop, match=real.name):
        session(is_asking=False, **FLAGS)


def test_interrupted_setup_can_be_finished(session, found, backup_folder):
    write_backup_file(backup_folder, users=0)

    assert session(is_asking=False, **FLAGS).told["administrator"]["name"] == "Clerk"


def test_portal_without_an_administrator_gets_one(session, found, backup_folder):
    found[0] = Found("SQLite", has_accounts=True)
    write_backup_file(backup_folder)

    assert session(is_asking=False, **FLAGS).told["administrator"]["name"] == "Clerk"


def test_setup_names_an_unusable_database(session, monkeypatch):
    def fail(_url):
        raise Problem("There is no database")

    monkeypatch.setattr(wizard, "try_database", fail)
    session.notes.file.write_text("SECRET_KEY=secret\n")

    with pytest.raises(Stop, match="There is no database"):
        session(existing="keep")


@pytest.mark.engines
@pytest.mark.django_db(transaction=True)
def test_tables_without_rows_are_no_data(settings, tmp_path):
    settings.BACKUP_COPY = str(tmp_path / "USB")
    backup = write_backup_file(tmp_path / "USB")
    assert f" restore {backup}\n" in describe_lost_data()

    build.user("clerk")

    assert describe_lost_data() == ""


@pytest.mark.postgresql
def test_server_without_tables_has_no_data(transactional_db, backup_folder):
    write_backup_file(backup_folder)

    with prepared_databases.empty_database("_lost"):
        assert describe_lost_data().startswith(REFUSAL)


def test_lost_settings_name_the_way_without_the_paper(backup_folder, tmp_path, monkeypatch):
    write_backup_file(backup_folder, key=KEY)
    monkeypatch.setattr(os, "environ", {"PORTAL_FOLDER": str(tmp_path)})

    with pytest.raises(SystemExit, match=r"(?s)of 2026-12-01 09:00 UTC.*which keeps the database: .* setup$"):
        recovery.refuse_lost_settings()


@pytest.fixture
def emptied(transactional_db, backup_folder):
    write_backup_file(backup_folder)


@pytest.mark.engines
def test_start_stops(emptied):
    with pytest.raises(SystemExit, match=REFUSAL):
        recovery.recover()


@pytest.mark.engines
def test_upgrade_stops(emptied):
    with pytest.raises(CommandError, match=REFUSAL):
        call_command("upgrade")


@pytest.mark.engines
def test_migrate_stops(emptied, capsys):
    with pytest.raises(SystemExit):
        migrate.Command().run_from_argv(["manage.py", "migrate", "--skip-checks"])

    assert REFUSAL in capsys.readouterr().err


@pytest.mark.engines
def test_demo_stops(emptied, monkeypatch, tmp_path):
    monkeypatch.setattr(startup, "new_process", Mock())

    with pytest.raises(SystemExit, match=REFUSAL):
        startup.prepare(samples=[], chosen=None, messages=tmp_path)
