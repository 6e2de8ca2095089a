"""``manage.py test`` runs pytest, or says what is missing."""

import os
import subprocess
import sys

import pytest

import manage

pytestmark = pytest.mark.sqlite  # no database is involved


def test_needs_no_secret_key():
    environment = {"PATH": os.environ["PATH"], "ENV_FILE": os.devnull}
    command = [sys.executable, manage.__file__, "test", "--version"]

    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)

    assert done.stdout.strip() == f"pytest {pytest.__version__}"


def test_missing_pytest_is_explained(monkeypatch):
    monkeypatch.setattr(manage, "find_spec", lambda name: None)

    assert "pip install -r requirements-dev.txt" in manage.run_tests(["--version"])


def test_installed_package_has_no_tests(monkeypatch, tmp_path):
    monkeypatch.setattr(manage, "__file__", str(tmp_path / "manage.py"))

    assert "has no tests" in manage.run_tests(["--version"])


@pytest.mark.parametrize(("argument", "is_filtered"), [("-x", True), ("tests/test_demo.py", False)])
def test_slow_tests_run_only_by_name(monkeypatch, argument, is_filtered):
    monkeypatch.setattr(subprocess, "call", lambda command, **options: command)

    assert (manage.ORDINARY_TESTS in manage.run_tests([argument])) == is_filtered
