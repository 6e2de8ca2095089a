#!/usr/bin/env python
"""Django's command line for the cluster portal."""

import os
import sys

import django
from django.core.exceptions import ImproperlyConfigured
from django.core.management import execute_from_command_line
from django.utils import translation

from core.terminal import command_language
from core.version import portal_version


def main():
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
    try:
        main()
    except ImproperlyConfigured as error:
        sys.exit(str(error))
