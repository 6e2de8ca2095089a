from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from ops.upgrade import UpgradeError
from ops.upgrade.runner import upgrade


class Command(BaseCommand):
    help = (
        "Bring database, roles and static files to the release in this folder: maintenance page where it is needed, "
        "backup, all steps, all checks. What fails is taken back. Safe to run again."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--stopped", action="store_true", help="web and worker are stopped")
        parser.add_argument("--despite-checks", action="store_true", help="go on when a check complains of stored data")

    def handle(self, *args: Any, stopped: bool, despite_checks: bool, **options: Any) -> None:
        self.stdout.write(f"Cluster portal {settings.PORTAL_VERSION}")
        try:
            upgrade(self.stdout.write, is_stopped=stopped, despite_checks=despite_checks)
        except UpgradeError as error:
            raise CommandError(str(error)) from error
