"""Back up and restore the ``.env`` file. Does not read Django's settings, which may not exist yet."""

import os
import re
import sys
from pathlib import Path

from django.core.exceptions import ImproperlyConfigured

from core.command_name import COMMAND
from core.env_file import quoted, read_text, resolved, values_in
from core.paths import PROGRAM, settings_path
from ops.backups import BackupError
from ops.backups.archive import settings_in
from ops.backups.encryption import key_for
from ops.backups.folders import write_durably

KNOWN = re.compile(r"^(?:# )?([A-Z_]+)=", re.MULTILINE)


def settings_in_use() -> str:
    """The settings file with environment overrides, such as a service's variables."""
    return with_environment(read_text(settings_path()))


def with_environment(text: str) -> str:
    """The environment wins over the file: its values take the place of the file's lines."""
    written = values_in(text)
    known = set(KNOWN.findall((PROGRAM / ".env.example").read_text(encoding="utf-8"))) - {"ENV_FILE"}
    others = [name for name in sorted(known & set(os.environ)) if os.environ[name] != written.get(name)]
    lines = [line for line in text.splitlines() if not set(values_in(line)) & set(others)]
    return "".join(f"{line}\n" for line in [*lines, *(f"{name}={quoted(os.environ[name])}" for name in others)])


def write_settings(text: str, path: Path) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    write_durably(path, text.encode())


def prepare_restore(words: list[str]) -> list[str]:
    """Rewrite the command line of ``manage.py restore``.

    If settings are missing or to be replaced, use the backup's and tell the command where to write them.
    """
    path = settings_path()
    is_configured = path.is_file() or "SECRET_KEY" in os.environ
    file = next((Path(word) for word in words[2:] if not word.startswith("-")), None)
    if file is None and not is_configured:
        sys.exit(f"Specify a backup file: {COMMAND} restore portal-….tar")
    if file is None or (is_configured and "--with-settings" not in words):
        return words
    try:
        key = key_for(file, resolved("BACKUP_KEY"))
        found = values_in(settings_in(file, key))
    except (BackupError, ImproperlyConfigured) as error:
        sys.exit(f"Nothing was restored. {error}")
    for name, value in found.items():
        os.environ.setdefault(name, value)
    if key:
        os.environ["BACKUP_KEY"] = key
    os.environ["ENV_FILE"] = os.devnull
    return [*words, f"--settings-to={path}"]
