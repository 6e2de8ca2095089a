"""A library that no index has, and the manual's settings for installing without PyPI."""

import hashlib
from pathlib import Path
from zipfile import ZipFile

from tests.support.manual import code_blocks

INFO = "portal_probe-1.0.dist-info"
CONTENTS = {
    "portal_probe.py": "",
    f"{INFO}/METADATA": "Metadata-Version: 2.1\nName: portal-probe\nVersion: 1.0\n",
    f"{INFO}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    f"{INFO}/RECORD": "",
}
INSTALLER = f".venv/lib/python*/site-packages/{INFO}/INSTALLER"  # pip and uv write their names there
MIRROR_SETTINGS, FOLDER_SETTINGS = code_blocks("docs/operations/installation.md", "Installing without PyPI", "ini")


def write_wheel(folder: Path) -> str:
    """Returns the line that requires it."""
    folder.mkdir(parents=True)
    wheel = folder / "portal_probe-1.0-py3-none-any.whl"
    with ZipFile(wheel, "w") as archive:
        for name, text in CONTENTS.items():
            archive.writestr(name, text)
    return f"portal-probe==1.0 --hash=sha256:{hashlib.sha256(wheel.read_bytes()).hexdigest()}\n"
