"""Which backups stay, and which one is the newest."""

import datetime as dt

import pytest

from ops.backups.retention import last_backup, name_at, outdated

RULE = [7, 4, 12]
FIRST = dt.datetime(2025, 3, 21, 22, 30, tzinfo=dt.UTC)  # 2 o'clock at night in Tehran, on 2 Farvardin 1404


def days_kept(nights):
    """The days whose backups are left when one is made every night and the rule is used every time."""
    kept = set()
    for night in range(nights):
        kept.add(FIRST + dt.timedelta(night))
        kept -= outdated(kept, RULE, max(kept))
    return [f"{moment + dt.timedelta(hours=3, minutes=30):%Y-%m-%d}" for moment in sorted(kept)]


def test_two_years_of_nights_leave_seven_days_four_weeks_and_twelve_months():
    assert days_kept(731) == [
        # the last days of the Jalali months from Ordibehesht 1405 on
        *("2026-05-21", "2026-06-21", "2026-07-22", "2026-08-22", "2026-09-22", "2026-10-22", "2026-11-21"),
        *("2026-12-21", "2027-01-20", "2027-02-19"),
        # Fridays, the last days of their weeks
        *("2027-03-05", "2027-03-12"),
        # the last seven days; the 19th is a Friday, the 20th ends Esfand, the 22nd is the newest of week and month
        *("2027-03-16", "2027-03-17", "2027-03-18", "2027-03-19", "2027-03-20", "2027-03-21", "2027-03-22"),
    ]


def test_of_several_in_one_day_all_stay_for_two_days_and_then_the_newest():
    noon, evening = FIRST + dt.timedelta(hours=10), FIRST + dt.timedelta(hours=18)
    next_night, third_night = FIRST + dt.timedelta(days=1), FIRST + dt.timedelta(days=2, hours=12)

    assert outdated([FIRST, noon, evening, next_night], RULE, next_night) == set()
    assert outdated([FIRST, noon, evening, next_night, third_night], RULE, third_night) == {FIRST, noon}
    assert outdated([FIRST], [0, 0, 0], FIRST) == set()


def test_a_clock_that_was_wrong_costs_no_backup():
    nights = [FIRST + dt.timedelta(days) for days in range(9)]
    ahead = [moment + dt.timedelta(365) for moment in nights]
    behind = dt.datetime(1970, 1, 1, tzinfo=dt.UTC)

    assert outdated([*nights, *ahead], RULE, nights[-1]) == outdated(nights, RULE, nights[-1])
    assert outdated([*nights, behind], RULE, behind) == set()


@pytest.fixture
def folder(tmp_path, settings):
    settings.BACKUP_ROOT = tmp_path / "backups"
    return settings.BACKUP_ROOT


def test_the_last_backup_is_the_newest_complete_one(folder):
    assert last_backup() is None
    folder.mkdir()
    for days, is_sealed in ((0, False), (2, True), (1, False)):
        (folder / name_at(FIRST + dt.timedelta(days), is_sealed=is_sealed)).write_bytes(b"x" * (days + 1))
    (folder / "unfinished-1").write_bytes(b"x")
    (folder / "portal-20250401T000000Z.tar.part").write_bytes(b"x")
    (folder / "portal-20990101T000000Z.tar").write_bytes(b"x")  # the clock was wrong

    newest = last_backup()

    assert (newest.time, newest.size) == (FIRST + dt.timedelta(2), 3)
    assert newest.place == folder / "portal-20250323T223000Z.sealed"
