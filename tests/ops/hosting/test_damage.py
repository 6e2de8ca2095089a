"""``host`` on a disk whose database or static files are damaged."""

import datetime as dt
from pathlib import Path

import pytest
from django.db import connection
from django.utils import timezone

from ops.backups.create import make_backup
from ops.backups.on_request import take_request
from ops.backups.retention import name_at
from ops.hosting import records
from ops.hosting.release import static_folder
from ops.hosting.restore_advice import restore_step
from tests.support import damage

pytestmark = pytest.mark.sqlite


@pytest.fixture
def backup(portal_disk):
    place = make_backup().backup.place
    connection.close()
    return place


@pytest.mark.parametrize("harm", [damage.truncate, damage.zero_table, damage.leave_no_tables])
def test_restore_needs_no_renaming(portal_disk, backup, harm, capfd):
    harm(records.database_path())

    assert portal_disk.start("old", RESTORE=backup.name) is None

    assert portal_disk.notes() == ["saved", "migrated"]
    assert f"The damaged database is kept as {records.database_path()}.damaged." in capfd.readouterr().out
    assert take_request()


@pytest.mark.parametrize("harm", [damage.remove, damage.empty, damage.leave_no_tables])
def test_missing_database_gets_the_line_to_set(portal_disk, backup, harm):
    future = timezone.now() + dt.timedelta(days=9)
    other = backup.with_name(name_at(future, is_sealed=False))
    other.touch()
    harm(records.database_path())

    assert portal_disk.start("old").endswith(f"set RESTORE={backup.name}\nIf that file is refused, try: {other.name}")


def test_backup_of_a_damaged_database_is_warned_of(portal_disk, capfd):
    connection.close()
    damage.miscount_free_pages(records.database_path())

    assert portal_disk.start("old", RESTORE=make_backup().backup.place.name) is None
    assert "may lack entries" in capfd.readouterr().out


def test_wal_beside_an_empty_file_stays(portal_disk, backup):
    damage.empty(records.database_path())
    wal = Path(f"{records.database_path()}-wal")
    wal.write_bytes(b"the latest writes")

    assert "is missing or empty" in portal_disk.start("old")
    assert records.read_stamp() == 0
    assert wal.exists()


def test_wal_beside_an_unusable_file_stays(portal_disk, backup):
    damage.zero_header(records.database_path())
    wal = Path(f"{records.database_path()}-wal")
    wal.write_bytes(b"the latest writes")

    assert records.read_stamp() is None
    assert wal.exists()


def test_restored_file_needs_a_new_name(portal_disk, backup):
    portal_disk.start("old", RESTORE=backup.name)
    assert f"copy {backup.name} to a new name" in restore_step(backup)


def test_copy_on_a_second_disk_must_be_fetched(disk):
    assert f"copy /second/a.tar to a new name in {records.backup_folder()}" in restore_step(Path("/second/a.tar"))


def test_office_without_backups_is_told_to_upload(portal_disk):
    connection.close()
    damage.remove(records.database_path())
    assert "upload it, and set RESTORE" in portal_disk.start("old")


def test_failed_upgrade_names_the_damage(portal_disk, backup):
    damage.zero_table(records.database_path())

    reason = portal_disk.start("new")

    assert reason.startswith("Nothing was upgraded. The database is damaged.")
    assert reason.endswith(f"set RESTORE={backup.name}")


def test_damaged_static_files_are_collected_again(portal_disk):
    (static_folder("old") / "staticfiles.json").write_bytes(b"")

    assert portal_disk.start("old") is None
    assert portal_disk.commands == ["collectstatic"]
