"""Telling a damaged database from a sound or busy one, and what backup, restore and upgrade do with it."""

import datetime as dt
import os
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from unittest.mock import MagicMock, Mock

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from ops.backups import BackupError, create, sqlite
from ops.backups import damage as checking
from ops.backups.create import make_backup
from ops.backups.damage import Condition, check_and_record, check_database, is_known_damaged
from ops.backups.restore import MAY_LACK, restore_backup
from ops.backups.results import record_result
from ops.backups.retention import backups_in, name_at
from ops.management.commands import restore, upgrade
from tests.support import damage
from tests.support.backup_files import write_backup_file

pytestmark = pytest.mark.sqlite
WAL = b"the latest writes" * 100
KINDS = {
    damage.miscount_free_pages: Condition.DAMAGED,
    damage.lose_index_write: Condition.DAMAGED,
    damage.zero_table: Condition.DAMAGED,
    damage.truncate: Condition.UNUSABLE,
    damage.zero_header: Condition.UNUSABLE,
    damage.garble_format: Condition.UNUSABLE,
    damage.garble_schema: Condition.UNUSABLE,
    damage.empty: Condition.EMPTY,
    damage.remove: Condition.EMPTY,
    damage.leave_no_tables: Condition.EMPTY,
}


@pytest.fixture
def backup(database):
    return make_backup().backup.place


def put_back(backup):
    return restore_backup(backup, "", bring_up_to_date=lambda: None)


def wal_of(file):
    return Path(f"{file}-wal")


def test_sound_database_is_sound(database):
    assert check_database(database) is Condition.SOUND


@pytest.mark.parametrize("harm", KINDS)
def test_damage_is_recognised(database, harm):
    harm(database)
    assert check_database(database) is KINDS[harm]


def test_broken_constraint_is_no_damage(tmp_path):
    file = tmp_path / "old.sqlite3"
    with closing(sqlite3.connect(file)) as old:
        old.executescript(
            "CREATE TABLE a (b CHECK (b > 0)); PRAGMA ignore_check_constraints = 1; INSERT INTO a VALUES (0)"
        )

    assert check_database(file) is Condition.SOUND


def test_unvalidated_full_text_index_is_no_damage(database, monkeypatch):
    """This is the answer of SQLite 3.44 on a read-only connection."""
    verdict = "unable to validate the inverted index for FTS5 table main.a: attempt to write a readonly database"
    connected = MagicMock()
    connected.execute.return_value.fetchone.side_effect = [(1,), (verdict,), ("ok",)]
    monkeypatch.setattr(sqlite3, "connect", lambda *_args, **_options: connected)

    assert check_database(database) is Condition.SOUND


def test_locked_database_keeps_its_last_result(database, monkeypatch):
    monkeypatch.setattr(checking, "PATIENCE", 0)
    record_result(checking.RESULT, "is damaged")
    with sqlite.opened(database) as other:
        other.execute("PRAGMA locking_mode = EXCLUSIVE")
        other.execute("BEGIN EXCLUSIVE")
        assert check_and_record(database) is Condition.UNCHECKED
        assert create.detect_damage()


def test_missing_drive_is_no_damage(tmp_path):
    assert check_database(tmp_path / "unmounted" / "db.sqlite3") is Condition.UNCHECKED


def test_unreadable_file_is_no_damage(tmp_path):
    (tmp_path / "db.sqlite3").mkdir()
    (tmp_path / "db.sqlite3" / "something").touch()
    assert check_database(tmp_path / "db.sqlite3") is Condition.UNCHECKED


def test_check_does_not_merge_the_wal(database, tmp_path):
    survivor = tmp_path / "survivor.sqlite3"
    with sqlite.opened(database) as writer:
        writer.execute("INSERT INTO notes VALUES ('acknowledged')")
        wal_of(survivor).write_bytes(wal_of(database).read_bytes())
        survivor.write_bytes(database.read_bytes())
    before = survivor.read_bytes()

    assert check_database(survivor) is Condition.SOUND
    assert survivor.read_bytes() == before
    assert damage.notes(survivor) == ["saved", "acknowledged"]


def test_interrupted_first_restore_counts_as_missing(tmp_path):
    """It writes a new file, which has a rollback journal and no WAL yet."""
    survivor = tmp_path / "survivor.sqlite3"
    with sqlite.opened(tmp_path / "new.sqlite3") as writer:
        writer.executescript("PRAGMA cache_size = 1; BEGIN; CREATE TABLE a AS SELECT zeroblob(500000)")
        for suffix in ("", "-journal"):
            shutil.copy(tmp_path / f"new.sqlite3{suffix}", f"{survivor}{suffix}")

    assert check_database(survivor) is Condition.EMPTY


def test_wal_of_a_missing_database_is_set_aside(database, backup):
    damage.remove(database)
    wal_of(database).write_bytes(WAL)

    assert put_back(backup).damaged is None
    assert Path(f"{database}.damaged-wal").read_bytes() == WAL


@pytest.mark.parametrize("harm", KINDS)
def test_restore_works_over_damage(database, backup, harm):
    damage.write_note(database, "lost")
    harm(database)
    check_and_record(database)
    had_content = harm not in {damage.empty, damage.remove}

    restored = put_back(backup)

    assert damage.notes(database) == ["saved"]
    assert restored.damaged == (Path(f"{database}.damaged") if had_content else None)
    assert (restored.former is not None) == (harm in {damage.miscount_free_pages, damage.lose_index_write})
    assert not is_known_damaged()


def test_restore_over_sound_data_renames_nothing(database, backup):
    assert put_back(backup).damaged is None
    assert list(database.parent.glob("*damaged*")) == []


def test_sound_data_is_never_replaced_without_a_backup(database, backup):
    damage.query(database, "DROP TABLE django_migrations")

    with pytest.raises(BackupError, match=r"could not be backed up first.*--discard-present"):
        put_back(backup)


@pytest.mark.parametrize("harm", [damage.empty, damage.truncate])
def test_command_keeps_the_damaged_files(database, backup, harm, monkeypatch, capsys):
    monkeypatch.setattr(restore, "QUIET_AFTER", 0)
    monkeypatch.setattr(restore, "bring_up_to_date", lambda: None)
    monkeypatch.setattr(restore.Command, "finish", lambda _self: None)
    harm(database)
    wal_of(database).write_bytes(WAL)
    before = database.read_bytes()
    kept = Path(f"{database}.damaged")
    with pytest.raises(CommandError, match=f"No backup was made. The database .* {KINDS[harm].value}"):
        call_command("backup")

    call_command("restore", str(backup))

    assert f"The damaged database is kept as {kept}." in capsys.readouterr().out
    assert kept.read_bytes() == before
    assert wal_of(kept).read_bytes() == WAL
    assert damage.notes(database) == ["saved"]


@pytest.mark.parametrize("is_marked", [True, False], ids=["marked", "of an earlier release"])
def test_backup_that_holds_damage_is_repaired_and_warned_of(database, is_marked, monkeypatch, capsys):
    damage.lose_index_write(database)
    monkeypatch.setattr(create, "detect_damage", lambda: is_marked)
    backup = make_backup().backup.place

    call_command("restore", "--check", str(backup))
    restored = put_back(backup)

    assert capsys.readouterr().err == f"{MAY_LACK}\n"
    assert restored.manifest[create.OF_DAMAGED]
    assert damage.notes(database) == ["saved", "not indexed"]


def test_sound_backup_gets_no_warning(backup, capsys):
    call_command("restore", "--check", str(backup))
    assert capsys.readouterr().err == ""


def test_full_disk_leaves_the_damaged_file_in_place(database, backup, monkeypatch):
    def run_out_of_space(_self, file):
        file.write_bytes(b"half")
        raise BackupError("database or disk is full")

    monkeypatch.setattr(sqlite.Loaded, "_copy_to", run_out_of_space)
    damage.zero_table(database)
    before = database.read_bytes()

    with pytest.raises(BackupError, match="disk is full"):
        put_back(backup)

    assert database.read_bytes() == before
    assert list(database.parent.glob("db.sqlite3.*")) == []


def test_leftover_of_an_interrupted_restore_does_no_harm(database, backup):
    Path(f"{database}.restoring").write_bytes(b"half" * 1000)
    damage.remove(database)

    put_back(backup)

    assert damage.notes(database) == ["saved"]


def test_linked_database_stays_on_its_disk(database, backup, tmp_path):
    damage.truncate(database)
    target = database.rename(tmp_path / "on another disk")
    database.symlink_to(target)

    put_back(backup)

    assert database.is_symlink()
    assert damage.notes(target) == ["saved"]


def test_network_share_is_a_path():
    assert checking.without_host("file://server/share/db.sqlite3") == "file:////server/share/db.sqlite3"


def test_upgrade_makes_no_empty_portal_beside_backups(database, backup_folder):
    write_backup_file(backup_folder)
    damage.remove(database)
    with pytest.raises(CommandError, match=r"^The database is missing or empty, but there are backups\."):
        call_command("upgrade")

    assert not database.exists()


def test_upgrade_may_create_the_first_database(database, monkeypatch):
    monkeypatch.setattr(upgrade, "upgrade", runner := Mock())
    damage.remove(database)

    call_command("upgrade")

    assert runner.called


def test_earlier_damaged_set_stays(database, backup):
    Path(f"{database}.damaged-wal").write_bytes(WAL)
    Path(f"{database}.damaged-2").write_bytes(b"earlier")
    damage.truncate(database)

    assert put_back(backup).damaged == Path(f"{database}.damaged-3")
    assert Path(f"{database}.damaged-2").read_bytes() == b"earlier"


def test_damaged_file_in_use_says_to_stop_the_portal(database, backup, monkeypatch):
    """Windows does not rename a file that the running portal has open."""
    replace = os.replace

    def refuse_database(source, target):
        if Path(source) == database:
            raise PermissionError
        replace(source, target)

    monkeypatch.setattr(os, "replace", refuse_database)
    damage.zero_table(database)

    with pytest.raises(BackupError, match="Stop the portal, and restore again"):
        put_back(backup)


def test_database_without_tables_has_no_data(database):
    damage.leave_no_tables(database)
    assert not sqlite.has_data()


@pytest.fixture
def old_backups(backup_folder, settings, tmp_path):
    """Three in each folder, of which retention wants none."""
    settings.BACKUP_KEEP = [1, 0, 0]
    settings.BACKUP_COPY = str(tmp_path / "usb")
    folders = [backup_folder, tmp_path / "usb"]
    for folder in folders:
        folder.mkdir()
        for days in (20, 30, 40):
            (folder / name_at(timezone.now() - dt.timedelta(days=days), is_sealed=False)).touch()
    return folders


def test_nothing_is_pruned_while_damaged(database, old_backups):
    damage.miscount_free_pages(database)

    made = make_backup()

    assert made.faults == [create.DAMAGED]
    assert [len(backups_in(folder)) for folder in old_backups] == [4, 4]

    put_back(made.backup.place)
    assert make_backup().faults == []
    assert [len(backups_in(folder)) for folder in old_backups] == [3, 2]


def test_failed_backup_records_the_damage(database):
    damage.zero_table(database)
    with pytest.raises(BackupError):
        make_backup()

    assert is_known_damaged()


def test_upgrade_names_the_damage(database):
    damage.truncate(database)
    with pytest.raises(CommandError, match=r"^The database is damaged and cannot be opened\. .* restore FILE$"):
        call_command("upgrade")
