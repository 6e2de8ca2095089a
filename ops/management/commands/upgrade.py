"""``manage.py upgrade``: back up, migrate and verify after installing a new release."""

from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from ops.upgrade import UpgradeError
from ops.upgrade.runner import refuse_lost_database, upgrade


class Command(BaseCommand):
    help = (
        "Upgrade the database, roles and static files to the release in this folder, with a maintenance page if "
        "needed, a backup and all checks. A failed upgrade is rolled back. Safe to run again."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--stopped", action="store_true", help="web and worker are stopped")
        parser.add_argument(
            "--despite-checks", action="store_true", help=("continue even if a check finds problems in stored data")
        )

    def handle(self, *args: Any, stopped: bool, despite_checks: bool, **options: Any) -> None:
        self.stdout.write(f"Cluster portal {settings.PORTAL_VERSION}")
        try:
            refuse_lost_database()
            upgrade(self.stdout.write, is_stopped=stopped, despite_checks=despite_checks)
        except UpgradeError as error:
            raise CommandError(str(error)) from error
