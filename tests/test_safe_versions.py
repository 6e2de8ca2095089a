"""What is pinned has no hole that we know of, and an audit that could not ask is never green."""

import re
import subprocess
import sys
import tomllib

import pytest
from django.conf import settings
from packaging.version import Version

from tests.support.live import free_port

SAFE = tomllib.loads((settings.BASE_DIR / "deploy" / "safe_versions.toml").read_text(encoding="utf-8"))
PINNED = re.compile(r"^([a-z0-9-]+)(?:\[[^]]*\])?==(\S+)", re.MULTILINE)


def unsafe(requirements):
    """``{library: (pinned, lowest safe version)}`` of each line that pins an older one than the list allows."""
    pinned = dict(PINNED.findall(requirements))
    assert pinned.keys() >= SAFE.keys()
    return {
        name: (pinned[name], facts["lowest"])
        for name, facts in SAFE.items()
        if Version(pinned[name]) < Version(facts["lowest"])
    }


@pytest.mark.parametrize("name", ["requirements.txt", "requirements-dev.txt"])
def test_no_pinned_version_is_older_than_the_lowest_safe_one(name):
    requirements = (settings.BASE_DIR / name).read_text(encoding="utf-8")

    assert unsafe(requirements) == {}
    planted = re.sub(r"^django==\S+", "django==6.1.3", requirements, flags=re.MULTILINE)
    assert unsafe(planted) == {"django": ("6.1.3", SAFE["django"]["lowest"])}


def test_each_line_names_its_advisory_and_its_day():
    assert SAFE
    assert all(facts["advisory"] and facts["released"].year >= 2026 for facts in SAFE.values())


def test_an_audit_that_cannot_ask_is_not_green():
    """``make audit`` with its questions sent to a port of this machine where nobody listens."""
    command = next(
        line.strip() for line in (settings.BASE_DIR / "Makefile").read_text().splitlines() if "pip_audit" in line
    )
    nobody = ["--vulnerability-service", "osv", "--osv-url", f"http://127.0.0.1:{free_port()}/"]
    arguments = command.removeprefix("$(PYTHON) ").split()

    command = [sys.executable, *arguments, *nobody]
    done = subprocess.run(command, cwd=settings.BASE_DIR, capture_output=True, text=True, check=False)

    assert done.returncode != 0
    assert "No known vulnerabilities" not in done.stdout + done.stderr
