"""Paths of the program, the data folder and the settings file. Needs neither Django nor settings.

In a checkout both are one folder. The installed package (``deploy/package/``) may be read-only; there the folder is the
one from which ``cluster-portal`` is called, or that ``PORTAL_FOLDER`` names.
"""

import os
from pathlib import Path

PROGRAM = Path(__file__).resolve().parent.parent
IS_INSTALLED = (PROGRAM / "__main__.py").exists()


def data_folder() -> Path:
    """The default location of the database, uploads, static files, backups and ``.env``."""
    named = os.environ.get("PORTAL_FOLDER")
    if named:
        return Path(named).resolve()
    return Path.cwd() if IS_INSTALLED else PROGRAM


def brought_along(path: Path) -> Path:
    """Resolve a path such as ``samples/…`` in the working directory, then among the bundled files."""
    return path if path.exists() or not (PROGRAM / path).exists() else PROGRAM / path


def settings_path() -> Path:
    return Path(os.environ.get("ENV_FILE") or data_folder() / ".env")


def printed_messages_path(port: int) -> Path:
    """Exists only while the demo runs on that port."""
    return data_folder() / ".run" / f"printed-{port}.jsonl"
