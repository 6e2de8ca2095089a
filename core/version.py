"""The version of the portal, as ``pyproject.toml`` has it; docs/development/releasing.md says when it changes."""

import tomllib
from pathlib import Path

_PROJECT = Path(__file__).resolve().parent.parent / "pyproject.toml"
_VERSION = str(tomllib.loads(_PROJECT.read_text(encoding="utf-8"))["project"]["version"])


def portal_version() -> str:
    """The version of the running code, even if newer files are on disk. Lower apps use ``settings.PORTAL_VERSION``."""
    return _VERSION
