"""``host`` begins no portal without a backup key, or beside backups."""

import os

import pytest

from ops.hosting import records, variables
from tests.support.backup_files import KEY, write_backup_file


@pytest.fixture(autouse=True)
def without_key(disk):
    del os.environ["BACKUP_KEY"]


@pytest.mark.parametrize("given", [{}, {"BACKUP_KEY": " "}, {"RESTORE": "office.tar"}])
def test_empty_disk_needs_a_key(given):
    os.environ |= given

    [problem] = variables.variable_problems()

    assert problem.startswith("BACKUP_KEY: ")


def test_interrupted_first_start_needs_a_key():
    records.record_release(records.SETTING_UP)

    assert variables.variable_problems() == [variables.NO_BACKUP_KEY]


def test_key_on_the_disk_counts(disk):
    (disk.folder / ".env").write_text(f"BACKUP_KEY={KEY}\n")

    assert variables.variable_problems() == []


def test_running_portal_starts_without_a_key():
    records.record_release("old")

    assert variables.variable_problems() == []


def test_disk_with_only_backups_names_the_restore():
    backup = write_backup_file(records.backup_folder())

    [problem] = variables.data_problems()

    assert problem.endswith(f"set RESTORE={backup.name}")
