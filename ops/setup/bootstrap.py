"""Start Django with temporary settings for the setup wizard, so that a missing or broken ``.env`` cannot stop it."""

import os
import secrets
from pathlib import Path

from core.paths import PROGRAM, settings_path
from ops.backups.settings_file import KNOWN

EXAMPLE = PROGRAM / ".env.example"
FINISH = "--finish"  # the second half runs under the settings that the first has written
given: dict[str, str] = {}  # settings from the environment, which override the file
place: list[Path] = []


def prepare_setup(words: list[str]) -> None:
    if FINISH in words:
        return
    place[:] = [settings_path()]
    for name in set(KNOWN.findall(EXAMPLE.read_text(encoding="utf-8"))) - {"ENV_FILE"}:
        if name in os.environ:
            given[name] = os.environ.pop(name)
    os.environ |= {"ENV_FILE": os.devnull, "SECRET_KEY": secrets.token_urlsafe(50), "LOG_LEVEL": "ERROR"}


def environment_of(file: Path, written: set[str]) -> dict[str, str]:
    """The environment for a child process, without variables that would override the new settings."""
    ours = {name: value for name, value in os.environ.items() if name not in ("SECRET_KEY", "LOG_LEVEL")}
    kept = {name: value for name, value in given.items() if name not in written}
    return ours | kept | {"ENV_FILE": str(file)}


def overruled(values: dict[str, str]) -> list[str]:
    """Settings that the environment overrides with a different value."""
    return sorted(name for name, value in values.items() if given.get(name, value) != value)


def environment() -> dict[str, str]:
    """As it was when the command was called."""
    return dict(os.environ) | given
