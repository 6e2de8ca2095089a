#!/usr/bin/env python
"""Django's command line for the cluster portal."""

import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import django
from django.core.exceptions import ImproperlyConfigured
from django.core.management import execute_from_command_line
from django.utils import translation

from core import system
from core.terminal import command_language
from core.version import portal_version

ORDINARY_TESTS = "not (browser or long or race or simulation or nginx or system_postgresql or release)"


def run_tests(arguments: list[str]) -> int | str:
    """Run pytest: the ordinary tests, unless a file or ``-m`` is given. Returns the exit status or what is missing."""
    root = Path(__file__).resolve().parent
    if not (root / "tests" / "conftest.py").exists():
        return "This installation has no tests. Run `make test` in a clone of the repository."
    if find_spec("pytest_django") is None:
        return "The tests need pytest. Run `make test`, or install it with `pip install -r requirements-dev.txt`."
    environment = os.environ | {"DJANGO_SETTINGS_MODULE": "tests.settings"}
    names_a_file = any(".py" in word for word in arguments)
    command = [sys.executable, "-m", "pytest", *([] if names_a_file else ["-m", ORDINARY_TESTS]), *arguments]
    return subprocess.call(command, cwd=root, env=environment)  # noqa: S603  (the caller's own arguments)


def main():
    if sys.argv[1:2] == ["test"]:
        sys.exit(run_tests(sys.argv[2:]))
    if sys.argv[1:] in (["version"], ["--version"]):  # Django would give its own
        sys.stdout.write(f"{portal_version()}\n")
        sys.exit()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_portal.settings")
    words = sys.argv
    if words[1:2] == ["restore"]:
        from ops.backups.settings_file import prepare_restore  # noqa: PLC0415  (an empty machine has its settings in the backup)

        words = prepare_restore(words)
    if words[1:2] == ["setup"]:
        from ops.setup.bootstrap import prepare_setup  # noqa: PLC0415  (there are no settings yet)

        prepare_setup(words)
    if words[1:2] in (["createsuperuser"], ["changepassword"]):  # Django's own commands that ask in translated words
        django.setup()
        translation.activate(command_language())
    execute_from_command_line(words)


if __name__ == "__main__":
    system.hide_interrupt_traceback()
    try:
        main()
    except ImproperlyConfigured as error:
        sys.exit(str(error))
