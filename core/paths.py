"""Paths of the program, the data folder and the settings file. Needs neither Django nor settings.

In a checkout both are one folder. The installed package (``deploy/package/``) may lie where nobody can write; there the
folder is the one from which ``cluster-portal`` is called, or that ``PORTAL_FOLDER`` names.
"""

import os
from pathlib import Path

PROGRAM = Path(__file__).resolve().parent.parent
IS_INSTALLED = (PROGRAM / "__main__.py").exists()


def data_folder() -> Path:
    """Database, uploads, static files, backups and ``.env`` lie there, unless settings name other places."""
    named = os.environ.get("PORTAL_FOLDER")
    if named:
        return Path(named).resolve()
    return Path.cwd() if IS_INSTALLED else PROGRAM


def brought_along(path: Path) -> Path:
    """``samples/…`` is found wherever a command is called; a file of that name in one's own folder comes first."""
    return path if path.exists() or not (PROGRAM / path).exists() else PROGRAM / path


def settings_path() -> Path:
    return Path(os.environ.get("ENV_FILE") or data_folder() / ".env")


def printed_messages_path(port: int) -> Path:
    """Exists only while the demo runs on that port."""
    return data_folder() / ".run" / f"printed-{port}.jsonl"
