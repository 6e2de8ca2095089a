"""``manage.py prepare_host``: the steps of ``host`` that need Django."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError

from core.hosting import is_hosted
from ops.backups import BackupError
from ops.disk_space import is_disk_full
from ops.hosting import records, swap
from ops.hosting.answers import answer_problems
from ops.upgrade import UpgradeError
from ops.upgrade.runner import alone


class Command(BaseCommand):
    help = "Upgrade or restore on a copy of the data. Only `host` runs it, while web and worker are stopped."
    requires_system_checks = ()  # a restore may be what mends the stored settings

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--answers", action="store_true", help="only list what a first start's variables lack")
        parser.add_argument("--restore", type=Path, metavar="FILE", help="restore this backup instead of upgrading")
        parser.add_argument("--despite-checks", action="store_true", help="upgrade without the checks")

    def handle(self, *args: Any, answers: bool, restore: Path | None, despite_checks: bool, **options: Any) -> None:
        if not is_hosted():
            raise CommandError("Only `host` runs this command. Use `upgrade` or `restore`.")
        if answers:
            for problem in answer_problems():
                self.stdout.write(problem)
            return
        try:
            with alone():
                if restore:
                    swap.restore(restore, self.stdout.write)
                else:
                    swap.upgrade(self.stdout.write, despite_checks=despite_checks)
        except (BackupError, DatabaseError, OSError, UpgradeError) as error:
            if not is_disk_full(error):
                raise CommandError(str(error)) from error
            records.discard_attempt()  # the data is unchanged, and the previous release needs the space
            raise CommandError(f"{error}\nThe disk is full. Enlarge it, or delete old backups.") from error
