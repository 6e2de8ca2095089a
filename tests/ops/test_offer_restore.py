"""Which backup ``start`` offers for a damaged database, and what each answer does."""

import datetime as dt
import errno
import io
import shutil
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
import time_machine
from django.core.management import CommandError, call_command
from django.utils import timezone

from core import maintenance
from core.hosting import RELEASE
from ops.backups.create import DAMAGED, make_backup
from ops.backups.folders import own_folder
from ops.backups.retention import backups_in
from ops.management.commands import offer_restore
from tests.support import damage

pytestmark = pytest.mark.sqlite
NOW = dt.datetime(2027, 1, 4, 9, 30, tzinfo=dt.UTC)
HOUR = dt.timedelta(hours=1)


@pytest.fixture(autouse=True)
def noon(monkeypatch):
    monkeypatch.setattr(offer_restore, "bring_up_to_date", lambda: None)
    with time_machine.travel(NOW):
        yield


@pytest.fixture
def offer(monkeypatch):
    """``offer("", "1")`` types these lines at a terminal, and returns the output. Without lines there is none."""

    def run(*typed, has_terminal=True):
        out = io.StringIO()
        lines = iter(typed)

        def answer(question):
            out.write(f"{question}\n")
            line = next(lines)
            return line() if callable(line) else line

        with monkeypatch.context() as patch:
            patch.setattr("builtins.input", answer)
            patch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: bool(typed)))
            patch.setattr("sys.stdout", SimpleNamespace(isatty=lambda: has_terminal))
            call_command("offer_restore", stdout=out)
        return out.getvalue()

    return run


def back_up(hours_ago=1):
    with time_machine.travel(timezone.now() - hours_ago * HOUR):
        return make_backup().backup.place


def offered(said):
    (line,) = [line for line in said.splitlines() if line.startswith("The newest good backup")]
    return line.rpartition(": ")[2]


@pytest.fixture
def backup(database):
    """The only one, of a database that has been truncated since."""
    place = back_up()
    damage.truncate(database)
    return place


@pytest.fixture
def usb(settings, tmp_path):
    settings.BACKUP_COPY = str(tmp_path / "usb")
    (tmp_path / "usb").mkdir()
    return tmp_path / "usb"


@pytest.mark.parametrize("one", ["1", "۱", "١", " 1 "])
def test_one_restores(database, backup, offer, one):
    said = offer(one)

    assert said.splitlines() == [
        f"The newest good backup is from 4 January 2027, 12:00 (1405/10/14): {backup}",
        "A restore loses whatever was entered after the backup, and messages sent since may be sent again.",
        "Type 1 to restore it, or 2 to stop, then press Enter: ",
        "Restoring. Keep this window open.",
        f"The backup has been restored. The damaged database is kept as {database}.damaged.",
    ]
    assert damage.notes(database) == ["saved"]


@pytest.mark.parametrize("typed", [["2"], ["۲"], ["", "yes", "12", "2"], []])
def test_anything_else_only_prints_the_command(database, backup, offer, typed):
    before = database.read_bytes()

    said = offer(*typed)

    assert said.count("Type 1") == len(typed)
    assert said.endswith(f"manage.py restore {backup}\n")
    assert database.read_bytes() == before


def test_redirected_output_gets_no_question(backup, offer):
    assert "Type 1" not in offer("1", has_terminal=False)


@pytest.mark.parametrize("key", [KeyboardInterrupt, EOFError])
def test_interrupt_stops(database, backup, offer, key):
    def press():
        raise key

    with pytest.raises(SystemExit, match="Stopped"):
        offer(press)

    assert list(database.parent.glob("*damaged*")) == []


def test_nobody_else_restores_during_the_question(backup, offer):
    def restore_elsewhere():
        with pytest.raises(CommandError, match="Another upgrade or restore is running"):
            call_command("restore", str(backup))
        return "2"

    assert "Nothing was restored" in offer(restore_elsewhere)


def test_restore_ends_an_interrupted_upgrade(backup, offer):
    maintenance.begin()
    maintenance.note(backup=str(backup))

    offer("1")

    assert maintenance.read() is None


def test_sound_database_gets_no_offer(database, offer):
    back_up()
    assert offer("1") == ""


def test_database_put_back_meanwhile_is_left_alone(database, offer):
    back_up()
    damage.write_note(database, "newer")
    moved = database.rename(database.with_name("moved"))

    def put_back_and_agree():
        moved.rename(database)
        return "1"

    assert offer(put_back_and_agree).endswith("so nothing was restored.\n")
    assert damage.notes(database) == ["saved", "newer"]


def test_rescue_that_lost_a_row_is_skipped(database, offer):
    damage.query(database, "CREATE TABLE notices (id INTEGER PRIMARY KEY)")
    damage.query(database, "CREATE TABLE replies (notice REFERENCES notices)")
    damage.query(database, "INSERT INTO notices VALUES (1)")
    damage.query(database, "INSERT INTO replies VALUES (1)")
    whole = back_up()
    damage.overwrite(database, damage.root_page(database, "notices") + 4, b"\0")  # its number of rows

    said = offer()

    assert "The damage has cost it some entries." in said
    assert offered(said) == str(whole)


def test_full_disk_condemns_no_backup(backup, offer, monkeypatch):
    monkeypatch.setattr(shutil, "copyfileobj", Mock(side_effect=OSError(errno.ENOSPC, "No space left on device")))
    assert offer("1") == "The backups could not be checked. The disk is full. Free some space, and start again.\n"


def test_rescued_records_are_offered(database, offer):
    earlier = back_up()
    damage.write_note(database, "entered today")
    damage.miscount_free_pages(database)

    said = offer("1")

    assert said.startswith("A new backup was made of it.")
    assert DAMAGED in said
    assert "It was made of a damaged database, so it may lack entries." in said
    assert f"restore {earlier}\n" in said
    assert "2 to start anyway" in said
    assert damage.notes(database) == ["saved", "entered today"]


def test_rescue_needs_no_terminal(database, backup_folder, offer):
    damage.miscount_free_pages(database)
    assert offered(offer()) == str(backups_in(backup_folder)[0].place)


def test_failed_rescue_leads_to_the_last_backup(database, offer):
    backup = back_up()
    damage.zero_table(database)

    said = offer()

    assert said.startswith("No new backup could be made of it.")
    assert offered(said) == str(backup)


def test_backup_that_holds_the_damage_is_skipped(database, offer):
    good = back_up(2)
    damage.lose_index_write(database)
    bad = back_up(1)
    damage.truncate(database)

    said = offer()

    assert f"Skipped {bad}: The database in it is damaged." in said
    assert offered(said) == str(good)


def test_broken_backup_gives_way_to_its_copy(database, usb, offer):
    back_up(2)
    newest = back_up(1)
    damage.remove(database)
    assert offered(offer()) == str(newest)

    damage.truncate(newest)
    said = offer("1")

    assert f"Skipped {newest}: The backup is truncated" in said
    assert offered(said) == str(usb / newest.name)
    assert damage.notes(database) == ["saved"]


def test_another_portals_copy_is_skipped(database, backup_folder, usb, offer, settings):
    theirs = usb / back_up().name
    shutil.rmtree(backup_folder)
    damage.remove(database)
    former_key = settings.SECRET_KEY
    settings.SECRET_KEY = "another"

    said = offer()
    assert f"Skipped {theirs}: It belongs to another portal." in said
    assert "No usable backup was found." in said

    settings.SECRET_KEY_FALLBACKS = [former_key]
    assert offered(offer()) == str(theirs)


def test_local_backup_needs_no_matching_key(backup, offer, settings):
    settings.SECRET_KEY = "replaced since"
    assert offered(offer()) == str(backup)


def test_future_backups_come_last(database, offer):
    past = back_up(1)
    back_up(-24)
    latest = back_up(-48)
    damage.remove(database)

    said = offer()
    assert offered(said) == str(past)
    assert "Check this computer's clock." in said

    past.unlink()
    assert offered(offer()) == str(latest)


def test_new_portal_is_sent_to_setup(database, offer):
    damage.remove(database)
    assert offer("1").endswith("manage.py setup\n")


def test_portal_with_broken_backups_is_not_sent_to_setup(database, backup, offer):
    damage.remove(database)
    damage.truncate(backup)
    assert offer("1").endswith("manage.py restore FILE\n")


def test_busy_backup_folder_does_not_stop_the_start(backup, backup_folder, offer):
    with own_folder(backup_folder):
        said = offer("1")

    assert (
        said == "The backups could not be checked. Another backup or restore is running. Wait until it has finished.\n"
    )


def test_hosted_office_gets_the_variable(backup, offer, monkeypatch, tmp_path):
    monkeypatch.setenv(RELEASE, "new")
    monkeypatch.setenv("PORTAL_FOLDER", str(tmp_path))

    assert offer("1").endswith(f"set RESTORE={backup.name}\n")
