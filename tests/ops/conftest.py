"""Fixtures that several test files of this app use."""

from types import SimpleNamespace

import pytest

from ops.setup import bootstrap, wizard
from tests.support import damage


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


@pytest.fixture
def session(tmp_path, monkeypatch):
    """``session(answers, **given)``: the questions in this process; what would follow them is noted."""
    notes = SimpleNamespace(file=tmp_path / ".env", said=[], told=None)
    monkeypatch.setattr(bootstrap, "place", [notes.file])
    monkeypatch.setattr(bootstrap, "given", {})
    monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: False))

    def finish(_file, _written, **told):
        notes.told = told
        return True

    monkeypatch.setattr(wizard, "finish_elsewhere", finish)

    def go(answers=(), *, is_asking=True, **given):
        left = iter(answers)

        def answer(question):
            notes.said.append(question)
            typed = next(left, None)
            if typed is None:
                raise EOFError
            return typed

        monkeypatch.setattr("builtins.input", answer)
        wizard.go_through(given, is_asking=is_asking, say=notes.said.append)
        return notes

    go.notes = notes
    return go


@pytest.fixture
def database(tmp_path, backup_folder, django_db_setup, django_db_blocker):
    """An office's SQLite file, with the note “saved”."""
    with django_db_blocker.unblock(), damage.own_database(tmp_path / "db.sqlite3") as file:
        damage.write_note(file, "saved")
        yield file
