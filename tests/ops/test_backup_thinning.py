"""What retention does with requested backups, and with those from before a restore or an upgrade."""

import datetime as dt

import pytest
from django.core.management import call_command

from ops.backups import create
from ops.backups.on_request import MADE, take_request
from ops.backups.protection import PROTECTED, protect_backup, protected_names
from ops.backups.restore import restore_backup
from ops.backups.results import record_file
from ops.backups.retention import backups_in
from ops.management.commands import restore
from tests.filing.other_places import empty_place

pytestmark = pytest.mark.usefixtures("backup_folder")
MORNING = dt.datetime(2027, 1, 4, 5, tzinfo=dt.UTC)


@pytest.fixture
def back_up(monkeypatch, time_machine):
    """Makes an empty backup so many days and hours after ``MORNING``, and returns its path."""
    nothing = create.Copied(None, *[{}] * (len(create.Copied._fields) - 1))
    monkeypatch.setattr(create, "fill", lambda *_arguments: (nothing, []))
    monkeypatch.setattr(create, "detect_damage", lambda: False)

    def make(days=0, hours=0, *, is_requested=False):
        time_machine.move_to(MORNING + dt.timedelta(days=days, hours=hours), tick=False)
        return create.make_backup(is_requested=is_requested).backup.place

    return make


@pytest.fixture
def drive(settings, tmp_path):
    folder = tmp_path / "drive"
    folder.mkdir()
    settings.BACKUP_COPY = str(folder)
    return folder


def names_in(folder):
    return [backup.place.name for backup in backups_in(folder)]


def test_first_and_last_two_requests_stay(back_up, backup_folder, drive):
    made = [back_up(0, hour, is_requested=True).name for hour in range(6)]
    assert names_in(backup_folder) == [made[0], *made[-2:]]
    assert names_in(drive) == [made[0], *made[-2:]]


def test_no_request_is_displaced_while_the_database_is_damaged(back_up, backup_folder, drive, monkeypatch):
    monkeypatch.setattr(create, "detect_damage", lambda: True)
    made = [back_up(0, hour, is_requested=True).name for hour in range(5)]
    assert names_in(backup_folder) == made
    assert names_in(drive) == made


def test_requests_displace_no_other_backup(back_up):
    yesterday = [back_up(-1, hour, is_requested=True) for hour in range(3)]
    back_up(0, 0, is_requested=True)
    by_command = back_up(0, 1)
    for hour in range(2, 6):
        back_up(0, hour, is_requested=True)
    assert all(place.exists() for place in [*yesterday, by_command])


def test_returning_drive_is_thinned_out(back_up, drive):
    made = [back_up(0, hour, is_requested=True).name for hour in range(3)]
    unplugged = drive.rename(drive.with_name("unplugged"))
    for hour in range(3, 6):
        back_up(0, hour, is_requested=True)
    assert names_in(unplugged) == made
    unplugged.rename(drive)
    last = back_up(0, 6, is_requested=True).name
    assert names_in(drive) == [made[0], made[2], last]


def test_request_after_a_clock_reset_stays(back_up):
    for hour in (0, 5, 6):
        back_up(0, hour, is_requested=True)
    assert back_up(0, 1, is_requested=True).exists()


@pytest.mark.parametrize("keep", [[7, 4, 12], [0, 0, 0]])
def test_protection_lasts_seven_days(back_up, settings, drive, keep):
    settings.BACKUP_KEEP = keep
    before_upgrade = protect_backup(back_up())
    back_up(0, 1, is_requested=True)
    for day in range(1, 8):
        back_up(day, 1)
        back_up(day, 14)
    assert before_upgrade.exists()
    assert before_upgrade.name in names_in(drive)
    back_up(8)
    assert not before_upgrade.exists()
    assert before_upgrade.name not in names_in(drive)


def test_clock_jump_ends_no_protection(back_up):
    before_upgrade = protect_backup(back_up())
    back_up(0, 1)
    back_up(400)
    assert before_upgrade.exists()


@pytest.mark.parametrize("content", [b"", bytes(80)])
def test_zeroed_records_count_as_absent(back_up, content):
    back_up()
    for name in (MADE, PROTECTED):
        record_file(name).write_bytes(content)
    assert protect_backup(back_up(0, 1, is_requested=True)).exists()


@pytest.mark.sqlite
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("release", "discards", "is_followed"), [("hosted", True, True), ("", False, True), ("", True, False)]
)
def test_restore_command_protects_and_asks(monkeypatch, tmp_path, release, discards, is_followed):
    monkeypatch.setattr(restore, "recorded_release", lambda: release)
    monkeypatch.setattr(restore, "QUIET_AFTER", 0)
    monkeypatch.setattr(restore.Command, "finish", lambda _command: None)
    place = create.make_backup().backup.place
    with empty_place(tmp_path):
        restore_backup(place, "", bring_up_to_date=lambda: None)
        call_command("restore", str(place), discard_present=discards)
        assert len(protected_names() - {place.name}) == (0 if discards else 1)
        assert take_request() == is_followed
