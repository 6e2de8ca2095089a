"""Fixtures that several test files of this app use."""

import pytest


@pytest.fixture
def backup_folder(tmp_path, settings):
    settings.BACKUP_ROOT = tmp_path / "backups"
    return settings.BACKUP_ROOT


@pytest.fixture
def plain_checkout(settings, tmp_path_factory):
    """The clone under a plain name: ``write_server_files`` refuses a path with a space, which a clone may have."""
    link = tmp_path_factory.mktemp("srv") / "portal"
    link.symlink_to(settings.BASE_DIR)
    settings.BASE_DIR = link
    return link
