"""On Windows, commands speak English, and advice names what cmd knows."""

import errno
import html
import os
import re
from unittest.mock import Mock

import pytest
from django.conf import settings
from django.template.loader import render_to_string

from cluster_portal import command
from cluster_portal.help import PAGES
from core import ports, system
from core.env_file import values_in, with_values
from core.terminal import command_language
from ops.backups import BackupError
from ops.backups.archive import settings_in, written
from ops.backups.results import record
from ops.backups.second_copy import TARGET, Target
from ops.management.commands.restore import refuse_data_of_others
from ops.management.commands.setup import chosen_language
from ops.monitoring.health_checks import read_all
from ops.setup.parsers import read_folder
from ops.setup.questions import QUESTIONS
from tests.support.manual import code_blocks

pytestmark = pytest.mark.usefixtures("windows", "english")
POSIX = re.compile(r"\b(?:rm|ls|sudo|python3[.\d]*) |/media/|/bin/|~/|\$\w")


def test_commands_speak_english(monkeypatch):
    monkeypatch.setenv("LC_ALL", "fa_IR.UTF-8")
    assert command_language() == "en"
    assert chosen_language(is_asking=True) == "en"
    assert "سامانه" not in command.what_next()


def test_working_directory_is_exported(monkeypatch, tmp_path):
    monkeypatch.setattr(os, "environ", {})
    monkeypatch.chdir(tmp_path)

    system.export_working_directory()

    assert os.environ["PWD"] == str(tmp_path)


def test_backslashes_survive_notepad():
    values = {"BACKUP_COPY": "E:\\new\\tar ۱ & 50%\\"}
    saved = "\ufeff" + with_values("", values).replace("\n", "\r\n")
    assert values_in(saved) == values


@pytest.mark.parametrize("language", ["en", "fa"])
def test_help_fits_cmd(db, language):
    text = html.unescape("".join(render_to_string(f"admin/help/{language}/{name}.html") for name in PAGES))
    assert POSIX.findall(text) == []
    assert "Start portal.cmd" in text


def test_status_fits_cmd(db, settings, tmp_path):
    settings.BACKUP_ROOT = tmp_path
    settings.BACKUP_COPY = "R&D"
    record(TARGET, Target("R&D", is_claimed=True))

    advice = {reading.name: reading.command for reading in read_all()}

    assert advice["backup_copy"].startswith('del "R&D/.portal" && ')
    assert advice["disk_uploads"] == f'dir "{tmp_path}"'


def test_setup_names_a_drive_letter():
    assert r"such as E:\portal" in str(QUESTIONS["backup_copy"].text)
    with pytest.raises(ValueError, match=r"such as E:\\portal"):
        read_folder("portal")


def test_missing_key_advice_fits_cmd(tmp_path):
    with written(tmp_path / "backup", "a key that is on paper") as archive:
        archive.end({})
    with pytest.raises(BackupError, match='set "BACKUP_KEY=…" && '):
        settings_in(tmp_path / "backup", "")


def test_trial_restore_advice_fits_cmd(db):
    with pytest.raises(BackupError, match='set "DATABASE_URL=…" && '):
        refuse_data_of_others()


def test_denied_port_needs_no_root(monkeypatch):
    monkeypatch.setattr(ports, "listen_on", Mock(side_effect=OSError(errno.EACCES, "Denied")))
    with pytest.raises(SystemExit, match="reserved by Windows"):
        ports.require_free_port("8000", advice="choose another")


def test_readmes_have_the_same_commands():
    english = code_blocks("README.md", "On Windows", "bat")
    assert len(english) == 3
    assert code_blocks("README.fa.md", "نصب روی ویندوز", "bat") == english


def test_help_has_the_manuals_commands():
    pages = ["README.md", "docs/operations/windows.md"]
    manual = "".join((settings.BASE_DIR / page).read_text(encoding="utf-8") for page in pages)
    assert [name for name in system.EXAMPLES if system.example(name) not in manual] == []


def test_persian_readme_quotes_real_questions():
    readme = (settings.BASE_DIR / "README.fa.md").read_text(encoding="utf-8")
    quoted = re.findall(r"^\| `(.+?)`", readme, re.MULTILINE)
    questions = "\n".join(str(question.text) for question in QUESTIONS.values())
    assert [text for text in quoted if text not in questions] == ["Enter it again"]
