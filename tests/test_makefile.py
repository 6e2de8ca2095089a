"""The Makefile's help and formatting."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent


def make(*arguments):
    command = ["make", "--old-file=.venv/.installed-dev", f"PYTHON={sys.executable}", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)


def test_help_lists_every_target():
    targets = re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE)
    assert ["help", *re.findall(r"^  make (\S+)", make("help").stdout, re.MULTILINE)] == targets


@pytest.mark.parametrize("source", ["NAME='a'\n", 'NAME = f"a"\n'])
def test_failed_lint_names_its_remedy(tmp_path, source):
    file = tmp_path / "example.py"
    file.write_text(source)

    lint = make("lint", f"SOURCES={file}")
    assert lint.returncode != 0
    assert "make format" in lint.stderr

    make("format", f"SOURCES={file}")
    assert file.read_text() == 'NAME = "a"\n'
