"""The key's spellings, and the key during a restore."""

import os
import re
from unittest import mock

import pytest

from core.env_file import values_in
from ops.backups import BackupError, encryption
from ops.backups.archive import settings_in
from ops.backups.encryption import key_for, opens
from ops.backups.keys import make_key, standard_key
from ops.backups.paper import is_paper_check_due, record_paper_check
from ops.backups.settings_file import FILE_KEY, prepare_restore, with_environment
from ops.management.commands import restore
from tests.support.backup_files import KEY, OTHER_KEY, PERSIAN_KEY, write_backup_file


@pytest.fixture(autouse=True)
def quick_keys(monkeypatch):
    monkeypatch.setattr(encryption, "WORK", 2)


@pytest.fixture
def keyboard(monkeypatch):
    """A terminal. Its ``side_effect`` is what is typed."""
    monkeypatch.setattr("sys.stdin.isatty", lambda: True, raising=False)
    monkeypatch.setattr("builtins.input", typed := mock.Mock(side_effect=EOFError))
    return typed


@pytest.fixture
def settings_file(tmp_path):
    with mock.patch.dict(os.environ, ENV_FILE=str(tmp_path / ".env")):
        os.environ.pop("BACKUP_KEY", None)
        yield tmp_path / ".env"


def restored_key(backup):
    """The key in the settings that ``restore --with-settings`` writes."""
    prepare_restore(["manage.py", "restore", "--with-settings", str(backup)])
    return values_in(with_environment(settings_in(backup, os.environ[FILE_KEY]))).get("BACKUP_KEY")


def test_new_keys_are_random_digits_in_groups():
    keys = {make_key() for _key in range(50)}

    assert len(keys) == 50
    assert all(re.fullmatch(r"\d{4}(-\d{4}){5}", key, re.ASCII) for key in keys)


@pytest.mark.parametrize("typed", [PERSIAN_KEY, "١٢٣٤٥٦٧٨٩٠١٢٣٤٥٦٧٨٩٠١٢٣٤", f" \u200f{KEY} ", KEY.replace("-", " – ")])
def test_any_spelling_opens_the_backup(tmp_path, typed):
    assert opens(write_backup_file(tmp_path, key=KEY), typed)
    assert opens(write_backup_file(tmp_path, key=typed), KEY)


@pytest.mark.parametrize("key", [" with a space at each end ", "کلید ۱۴۰۵ دفتر خوشه", "1234 5678 9012 3456"])
def test_other_keys_keep_every_character(key):
    assert standard_key(key) == key


@pytest.mark.parametrize("key", [PERSIAN_KEY, KEY.replace("-", "")])
def test_earlier_release_sealed_with_the_key_as_written(tmp_path, monkeypatch, key):
    with monkeypatch.context() as patch:
        patch.setattr(encryption, "standard_key", str)
        backup = write_backup_file(tmp_path, key=key)

    assert opens(backup, key)


def test_wrong_key_is_asked_again(tmp_path, keyboard):
    keyboard.side_effect = [OTHER_KEY, KEY[:-1], PERSIAN_KEY]

    assert key_for(write_backup_file(tmp_path, key=KEY)) == KEY
    assert keyboard.call_args.args[0].startswith("That key does not open this backup.")


@pytest.mark.parametrize("answers", [[OTHER_KEY, ""], EOFError])
def test_asking_can_be_ended(tmp_path, keyboard, answers):
    keyboard.side_effect = answers

    with pytest.raises(BackupError, match="without its key"):
        key_for(write_backup_file(tmp_path, key=KEY))


def test_cut_header_is_not_blamed_on_the_key(tmp_path, keyboard):
    backup = write_backup_file(tmp_path, key=KEY)
    backup.write_bytes(backup.read_bytes()[: encryption.HEADER - 1])

    with pytest.raises(BackupError, match="truncated"):
        key_for(backup, KEY)


def test_new_computer_stores_the_key_in_latin_digits(tmp_path, settings_file, keyboard):
    keyboard.side_effect = [PERSIAN_KEY]

    assert restored_key(write_backup_file(tmp_path, key=KEY, settings=f"BACKUP_KEY={KEY}\n")) == KEY


@pytest.mark.parametrize("theirs", ["DEMO=0\n", "BACKUP_KEY=\n"])
def test_plain_backup_keeps_the_present_key(tmp_path, settings_file, theirs):
    settings_file.write_text(f"BACKUP_KEY={KEY}\n")

    assert restored_key(write_backup_file(tmp_path, settings=theirs)) == KEY


def test_present_key_needs_no_paper(tmp_path, settings_file, keyboard):
    settings_file.write_text(f"BACKUP_KEY={KEY}\n")

    assert restored_key(write_backup_file(tmp_path, key=KEY)) == KEY
    assert not keyboard.called


def test_older_key_does_not_replace_the_present_one(tmp_path, settings_file, keyboard):
    settings_file.write_text(f"BACKUP_KEY={KEY}\n")
    keyboard.side_effect = [OTHER_KEY]

    assert restored_key(write_backup_file(tmp_path, key=OTHER_KEY, settings=f"BACKUP_KEY={OTHER_KEY}\n")) == KEY


@pytest.mark.parametrize(("key", "differs"), [(OTHER_KEY, True), (PERSIAN_KEY, False), ("", False)])
def test_restore_says_that_there_are_two_keys(settings, backup_folder, capsys, key, differs):
    settings.BACKUP_KEY = KEY
    record_paper_check(KEY)

    restore.Command().compare_keys(key)

    assert ("Keep both on paper" in capsys.readouterr().err) is differs
    assert is_paper_check_due(KEY) is differs
