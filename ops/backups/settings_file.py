"""Back up and restore the ``.env`` file. Preparing a restore reads no Django settings, which may not exist yet."""

import os
import re
import sys
from pathlib import Path

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

from core.command_name import COMMAND
from core.env_file import REFERENCE, quoted, read_text, resolved, values_in
from core.paths import PROGRAM, settings_path
from ops.backups import BackupError
from ops.backups.archive import settings_in
from ops.backups.encryption import key_for
from ops.backups.folders import write_durably

KNOWN = re.compile(r"^(?:# )?([A-Z_]+)=", re.MULTILINE)
FILE_KEY = "PORTAL_RESTORE_KEY"  # takes the key of the file to the command, so that it is asked for once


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


def has_present_settings(file: Path) -> bool:
    """Whether the backup would give back today's settings. Comments and the order of lines do not count."""
    try:
        present = values_in(settings_in_use())
    except ImproperlyConfigured, OSError:  # no backup can be made with them
        return True
    try:
        return values_in(settings_in(file, resolve_key(present) or settings.BACKUP_KEY)) == present
    except BackupError, OSError, UnicodeDecodeError:
        return False


def has_our_key(backed_up_settings: str) -> bool:
    return values_in(backed_up_settings).get("SECRET_KEY") in {settings.SECRET_KEY, *settings.SECRET_KEY_FALLBACKS}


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
        sys.exit(f"Specify a backup file: {COMMAND} restore portal-….sealed")
    takes_settings = bool({"--with-settings", "--only-settings"} & set(words))
    if file is None or (is_configured and not takes_settings):
        return words
    try:
        present = stored_key(path)
        key = key_for(file, resolved("BACKUP_KEY"), present)
        found = values_in(settings_in(file, key))
    except (BackupError, ImproperlyConfigured) as error:
        sys.exit(f"Nothing was restored. {error}")
    for name, value in found.items():
        os.environ.setdefault(name, value)
    if kept := present or key:
        os.environ["BACKUP_KEY"] = kept
    os.environ[FILE_KEY] = key
    os.environ["ENV_FILE"] = os.devnull
    return [*words, f"--settings-to={path}"]


def stored_key(path: Path) -> str:
    """The backup key of the settings that a restore replaces. It stays, because the newest backups depend on it."""
    try:
        return resolve_key(values_in(read_text(path)))
    except ImproperlyConfigured:  # a restore is the way to mend an unreadable file
        return ""


def resolve_key(values: dict[str, str]) -> str:
    """The BACKUP_KEY of these settings. ``$OTHER`` stands for that setting's or variable's value."""
    key = values.get("BACKUP_KEY", "")
    reference = REFERENCE.fullmatch(key)
    return (values | dict(os.environ)).get(reference[1], "") if reference else key
