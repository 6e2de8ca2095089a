"""Fixtures that several test files of this app use."""

import pytest


@pytest.fixture
def backup_folder(tmp_path, settings):
    settings.BACKUP_ROOT = tmp_path / "backups"
    return settings.BACKUP_ROOT
