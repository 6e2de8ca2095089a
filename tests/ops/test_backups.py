"""``manage.py backup``: complete or not there, while others write and remove, on both engines."""

import errno
import os
import sqlite3
import stat
from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest
from django.core.files.base import ContentFile
from django.core.management import CommandError, call_command
from django.db import connection

from accounts.models import User
from filing.made import keep_made, remove_made
from filing.models import StoredFile
from ops.backups import create, postgresql
from ops.backups.restore import restore_backup
from ops.backups.retention import last_backup
from tests.filing.other_places import content, empty_place
from tests.support import build

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("backup_folder")]


def store(text):
    return keep_made(ContentFile(text.encode()), name="a.txt", content_type="text/plain")


@pytest.mark.engines
def test_what_was_backed_up_while_others_wrote_comes_back_whole_in_an_empty_place(tmp_path, monkeypatch):
    build.user("زهرا «الف» \\ \n\t؛")
    store("before")
    stood = content()
    ended = Event()

    def write():
        """Uploads without end, each in its own transaction."""
        count = 0
        while not ended.is_set():
            store(f"meanwhile {count}")
            count += 1
        connection.close()

    with ThreadPoolExecutor(1) as others:
        writing = others.submit(write)
        try:
            made = create.make_backup()
        finally:
            ended.set()
        writing.result()
    with empty_place(tmp_path):
        restored = restore_backup(made.backup.place, "", bring_up_to_date=lambda: None)
        came = content()
        hashes = set(StoredFile.objects.values_list("sha256", flat=True))

    assert made.faults == []
    assert hashes
    assert (restored.uploads, restored.former) == (len(hashes), None)
    assert {sha256: came[sha256] for sha256 in hashes} == {sha256: sha256 for sha256 in hashes}
    assert {name: came.get(name) for name in stood if name != "filing_storedfile"} == {
        name: value for name, value in stood.items() if name != "filing_storedfile"
    }


@pytest.mark.postgresql
def test_the_dump_and_its_counts_are_of_one_moment(tmp_path, monkeypatch):
    run = postgresql.run

    def write_and_run(*words, **named):
        build.user()
        run(*words, **named)

    with monkeypatch.context() as patch:
        patch.setattr(postgresql, "run", write_and_run)
        made = create.make_backup()

    with empty_place(tmp_path):
        restore_backup(made.backup.place, "", bring_up_to_date=lambda: None)
        assert not User.objects.exists()


def test_a_file_that_the_clock_removes_meanwhile_is_no_fault(monkeypatch, tmp_path):
    old, kept = store("old"), store("kept")
    copy, copies = create.engine().copy, []

    def copy_and_remove(place):
        copies.append(copy(place))
        if len(copies) == 1:
            remove_made([old])
        return copies[-1]

    monkeypatch.setattr(create.engine(), "copy", copy_and_remove)
    made = create.make_backup()

    assert (made.faults, made.uploads, len(copies)) == ([], 1, 2)
    with empty_place(tmp_path):
        restore_backup(made.backup.place, "", bring_up_to_date=lambda: None)
        assert [row.sha256 for row in StoredFile.objects.all()] == [kept.sha256]
        call_command("check_files")


def test_lost_and_damaged_uploads_are_named_and_all_else_is_kept(media, capsys):
    lost, changed = store("lost"), store("changed")
    (media / lost.path).unlink()
    (media / changed.path).write_bytes(b"other")

    with pytest.raises(CommandError) as refused:
        call_command("backup")

    assert str(refused.value).splitlines() == [
        "The backup was made, but:",
        f"The upload {changed.path} has changed since it was uploaded.",
        f"The upload {lost.path} is missing.",
    ]
    assert capsys.readouterr().out.startswith(f"{last_backup().place}: ")


def test_it_says_one_line_and_only_its_owner_may_read_it(backup_folder, settings, tmp_path, capsys):
    settings.BACKUP_COPY = str(tmp_path / "away")
    (tmp_path / "away").mkdir()
    (backup_folder / "unfinished-killed").mkdir(parents=True)  # of a process that was killed
    owner = os.geteuid() or 12345  # root writes for the user of the portal
    os.chown(backup_folder, owner, -1)
    before = os.umask(0)
    try:
        call_command("backup")
    finally:
        os.umask(before)

    newest = last_backup()
    assert capsys.readouterr().out.count("\n") == 1
    assert sorted(path.name for path in backup_folder.iterdir()) == [
        ".lock",
        ".portal",
        ".result-backup_copy",
        ".result-backup_copy_target",
        *([".result-database"] if connection.vendor == "sqlite" else []),
        newest.place.name,
    ]
    copied = tmp_path / "away" / newest.place.name
    assert copied.read_bytes() == newest.place.read_bytes()
    assert {stat.S_IMODE(path.stat().st_mode) for path in (newest.place, copied)} == {0o600}
    assert {path.stat().st_uid for path in backup_folder.iterdir()} == {owner}


def test_a_second_place_that_is_away_is_named_and_the_first_copy_stays(settings, tmp_path):
    settings.BACKUP_COPY = str(tmp_path / "unplugged")

    with pytest.raises(CommandError, match=r"No copy was written to .*/unplugged: No such file or directory\."):
        call_command("backup")

    assert last_backup().size > 0
    assert not (tmp_path / "unplugged").exists()


def test_two_portals_never_share_a_second_place(settings, tmp_path):
    away = tmp_path / "away"
    away.mkdir()
    settings.BACKUP_COPY = str(away)
    first, again = create.make_backup(), create.make_backup()
    stood = sorted(away.iterdir())
    settings.BACKUP_ROOT = tmp_path / "backups of another machine"

    other = create.make_backup()

    assert (first.faults, again.faults) == ([], [])
    assert other.faults[0].startswith(f"No copy was written to {away}: another portal keeps its backups there.")
    assert sorted(away.iterdir()) == stood


def test_a_full_disk_is_named_and_leaves_nothing_half_done(backup_folder, monkeypatch):
    def full(_handle):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(os, "fsync", full)

    with pytest.raises(CommandError, match=rf"^No backup was made\. {backup_folder}: No space left on device\.$"):
        call_command("backup")

    assert [path.name for path in backup_folder.iterdir()] == [".lock"]


@pytest.mark.sqlite
def test_full_disk_during_snapshot_names_the_folder(backup_folder, monkeypatch):
    def connect_to_full_disk(_path, **options):
        database = FullDisk(":memory:", **options)
        database.executescript("PRAGMA max_page_count = 1")
        return database

    class FullDisk(sqlite3.Connection):
        def execute(self, *_statement):
            return super().execute("CREATE TABLE needs_a_page (id)")

    monkeypatch.setattr(sqlite3, "connect", connect_to_full_disk)

    with pytest.raises(CommandError, match=rf"^No backup was made\. {backup_folder}: No space left on device\.$"):
        call_command("backup")


def test_the_one_just_made_stays_whatever_the_clock_said_before(backup_folder, settings):
    settings.BACKUP_KEEP = [1, 0, 0]
    backup_folder.mkdir()
    (backup_folder / "portal-20990101T000000Z.tar").write_bytes(b"of a wrong clock")

    assert create.make_backup().backup.place.exists()


def test_two_at_once_do_not_meet(backup_folder):
    with create.own_folder(backup_folder), pytest.raises(CommandError, match="Another backup or restore is running"):
        call_command("backup")


@pytest.mark.postgresql
@pytest.mark.system_postgresql
def test_its_programs_are_found_without_a_path_and_must_be_as_new_as_the_server(monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", "")
    call_command("backup")

    with pytest.raises(
        create.BackupError, match=r"pg_dump for PostgreSQL 99 is required, but only version \d+ is installed: "
    ):
        postgresql.program("pg_dump", 99)
    monkeypatch.setattr(postgresql, "FOLDERS", [])
    with pytest.raises(create.BackupError, match="it is not installed: sudo apt install postgresql-client-15"):
        postgresql.program("pg_dump", 15)
