"""What ``start`` and ``host`` repair before the portal runs, and when they stop instead."""

import os
import subprocess
import sys
import time
from contextlib import ExitStack
from unittest.mock import Mock

import pytest
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from cluster_portal import recovery
from core import maintenance
from ops.backups.damage import Condition, is_known_damaged
from tests.support import build, damage, prepared_databases
from tests.support.live import free_port

INTERRUPTED = "A restore or upgrade was interrupted"


@pytest.fixture(autouse=True)
def children(monkeypatch, settings, tmp_path):
    """Stands for the commands that a start runs. The static files are intact."""
    settings.BACKUP_ROOT = tmp_path / "backups"
    settings.STATIC_ROOT = tmp_path
    (tmp_path / "staticfiles.json").write_text('{"paths": {}}')
    manage = Mock(return_value=True)
    monkeypatch.setattr(recovery, "manage", manage)
    monkeypatch.setattr(recovery.preparation, "manage", manage)
    return manage


@pytest.fixture
def portal(transactional_db):
    build.user("clerk")


@pytest.fixture
def database(portal, tmp_path):
    with damage.own_database(tmp_path / "db.sqlite3") as file:
        yield file


@pytest.mark.engines
def test_sound_start_is_silent(portal, children, capsys):
    recovery.recover()

    assert capsys.readouterr().err == ""
    assert not children.called
    assert connection.connection is None


@pytest.mark.engines
def test_unapplied_migration_names_upgrade(portal):
    maintenance.begin()
    migration = MigrationRecorder.Migration.objects.filter(app="ideas").latest("name")
    MigrationRecorder.Migration.objects.filter(pk=migration.pk).delete()
    try:
        with pytest.raises(SystemExit, match=r"^An upgrade is not finished\. .*manage\.py upgrade$"):
            recovery.recover()
    finally:
        migration.save()

    assert maintenance.is_resting()


@pytest.mark.postgresql
def test_server_without_tables_names_upgrade(transactional_db):
    with prepared_databases.empty_database("_start"), pytest.raises(SystemExit, match=r"upgrade$"):
        recovery.recover()


@pytest.mark.postgresql
def test_silent_server_does_not_stop_the_start(portal, monkeypatch, capsys):
    connection.close()
    with monkeypatch.context() as patch:
        patch.setitem(connection.settings_dict, "HOST", "127.0.0.1")
        patch.setitem(connection.settings_dict, "PORT", free_port())
        recovery.recover()

    assert capsys.readouterr().err == ""


def test_interrupted_setup_is_named(transactional_db, capsys):
    recovery.recover()
    assert capsys.readouterr().err.endswith("manage.py setup\n")


def test_flag_with_a_backup_names_upgrade(portal):
    maintenance.begin()
    maintenance.note(backup="backups/portal-20270104T090000Z.tar")

    with pytest.raises(SystemExit, match=r"manage\.py upgrade$"):
        recovery.recover()

    assert maintenance.backup_of_interrupted()


@pytest.mark.parametrize("recover", [recovery.recover, recovery.recover_hosted])
def test_interrupted_restore_is_reported_once(portal, recover, capsys):
    maintenance.begin()

    recover()
    recover()

    assert capsys.readouterr().err.count(INTERRUPTED) == 1
    assert maintenance.read() is None


def test_finished_flag_stays_for_older_processes(portal, capsys):
    maintenance.begin()
    maintenance.note(backup="a.tar")
    maintenance.finish()

    recovery.recover()

    assert maintenance.read()["is_done"]
    assert capsys.readouterr().err == ""


def test_finished_flag_goes_after_a_clock_reset(portal):
    maintenance.write({"begun": time.time() + 3600, "is_done": True, "notes": {}})
    recovery.recover()
    assert maintenance.read() is None


@pytest.mark.parametrize("content", [b"", bytes(60), b"\xff\xfe"])
def test_unreadable_flag_gets_its_command(portal, content, capsys):
    maintenance.begin()
    maintenance.place().write_bytes(content)

    recovery.recover()

    assert capsys.readouterr().err.endswith(f"run: rm -f {maintenance.place()}\n")
    assert maintenance.is_resting()


@pytest.mark.parametrize("is_running", [False, True])
def test_running_restore_keeps_its_flag(portal, is_running):
    maintenance.begin()

    with maintenance.lock(), pytest.raises(SystemExit, match="An upgrade or restore is running"):
        recovery.recover(is_running=is_running)

    assert maintenance.is_resting()


def test_missing_uploads_folder_is_not_created(portal, media):
    recovery.recover()
    assert not media.exists()


def test_damaged_static_files_are_collected(portal, children, tmp_path):
    (tmp_path / "staticfiles.json").write_text("")
    recovery.recover()
    assert children.call_args.args[0] == "collectstatic"

    children.return_value = False
    with pytest.raises(SystemExit, match="could not be collected"):
        recovery.recover()


def test_debug_needs_no_static_files(portal, children, settings, tmp_path):
    settings.DEBUG = True
    (tmp_path / "staticfiles.json").unlink()
    recovery.recover()
    assert not children.called


def test_children_do_not_inherit_the_settings_file(tmp_path, settings):
    (tmp_path / ".env").write_text("SECRET_KEY=secret\nBACKUP_COPY=/media/usb\n")
    script = "import os; from cluster_portal import recovery; recovery.load_settings(); print(*os.environ)"
    environment = {"PATH": os.environ["PATH"], "PORTAL_FOLDER": str(tmp_path)}

    names = subprocess.check_output([sys.executable, "-c", script], env=environment, cwd=settings.BASE_DIR, text=True)

    assert {"SECRET_KEY", "BACKUP_COPY"} & set(names.split()) == set()


@pytest.mark.sqlite
def test_damaged_database_starts_while_it_opens(database, children, capsys):
    damage.zero_table(database)

    recovery.recover()

    assert capsys.readouterr().err == f"The database {database} is damaged.\n"
    children.assert_called_once_with("offer_restore")
    assert is_known_damaged()


@pytest.mark.sqlite
def test_interrupted_question_stops_the_start(database, children):
    damage.zero_table(database)
    children.return_value = False
    with pytest.raises(SystemExit):
        recovery.recover()


@pytest.mark.sqlite
@pytest.mark.parametrize("harm", [damage.truncate, damage.remove])
def test_lost_database_stops_the_start(database, harm):
    harm(database)
    with pytest.raises(SystemExit):
        recovery.recover()


@pytest.mark.sqlite
def test_restored_database_starts(database, children):
    sound = database.read_bytes()
    damage.truncate(database)
    children.side_effect = lambda _command: database.write_bytes(sound)

    recovery.recover()

    assert not is_known_damaged()


@pytest.mark.sqlite
def test_restore_begun_after_the_question_keeps_its_flag(database, children):
    def restore_elsewhere(_command):
        maintenance.begin()
        others.enter_context(maintenance.lock())
        return True

    damage.zero_table(database)
    children.side_effect = restore_elsewhere
    with ExitStack() as others, pytest.raises(SystemExit, match="An upgrade or restore is running"):
        recovery.recover()

    assert maintenance.is_resting()


@pytest.mark.sqlite
def test_running_portal_gets_no_offer(database, children):
    damage.zero_table(database)
    recovery.recover(is_running=True)
    assert not children.called


@pytest.mark.sqlite
def test_unchecked_database_starts_as_it_is(database, children, monkeypatch, capsys):
    monkeypatch.setattr(recovery, "check_and_record", lambda _file: Condition.UNCHECKED)
    monkeypatch.setattr(recovery, "is_behind", lambda: True)

    recovery.recover()

    assert "could not be checked" in capsys.readouterr().err
    assert not children.called


@pytest.mark.sqlite
def test_full_disk_is_named(database, monkeypatch, capsys):
    monkeypatch.setattr(recovery, "is_database_disk_full", lambda: True)
    recovery.recover()  # it can still be read

    monkeypatch.setattr(recovery, "check_and_record", lambda _file: Condition.UNCHECKED)
    with pytest.raises(SystemExit):
        recovery.recover()

    assert capsys.readouterr().err == f"The disk of {database} is full. Free some space on it, and start again.\n"


@pytest.mark.sqlite
def test_host_waits_on_a_full_disk(database, monkeypatch, capsys):
    monkeypatch.setattr(recovery, "is_database_disk_full", lambda: True)
    monkeypatch.setattr(recovery, "check_and_record", lambda _file: Condition.UNCHECKED)
    monkeypatch.setattr(recovery, "threading", threading := Mock())

    recovery.recover_hosted()

    assert threading.Event().wait.called
    assert "is full" in capsys.readouterr().err


@pytest.mark.sqlite
def test_host_goes_on_while_the_database_opens(database, children):
    damage.zero_table(database)
    recovery.recover_hosted()
    assert children.call_args.args == ("offer_restore",)
