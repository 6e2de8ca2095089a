"""The version of the portal, as ``pyproject.toml`` has it; CONTRIBUTING.md says when it changes."""

import tomllib
from pathlib import Path

_PROJECT = Path(__file__).resolve().parent.parent / "pyproject.toml"
_VERSION = str(tomllib.loads(_PROJECT.read_text(encoding="utf-8"))["project"]["version"])


def portal_version() -> str:
    """Of the code that runs, also while newer files lie beside it. Rooms below read ``settings.PORTAL_VERSION``."""
    return _VERSION
