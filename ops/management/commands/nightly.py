"""The nightly job: a backup, then every integrity check. One that fails stops no other."""

from typing import Any

from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError, CommandParser

from ops.backups.results import record_result
from ops.upgrade.steps import checks, run_check


class Command(BaseCommand):
    help = "Make a backup and run every integrity check. The monitor sends an alert for each failure."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--checks-only", action="store_true", help=("skip the backup"))

    def handle(self, *args: Any, checks_only: bool, **options: Any) -> None:
        failed = [] if checks_only or self.back_up() else ["backup"]
        for name in checks():
            passed, output = run_check(name)
            record_result(name, "" if passed else output or "failed")
            (self.stdout if passed else self.stderr).write(f"{name}: {output}")
            failed += [] if passed else [name]
        if failed:
            raise CommandError(f"Failed: {', '.join(failed)}.")

    def back_up(self) -> bool:
        try:
            call_command("backup", stdout=self.stdout)
        except Exception as error:  # noqa: BLE001  (the checks still have to run)
            self.stderr.write(str(error) if isinstance(error, CommandError) else f"{type(error).__name__}: {error}")
            return False
        return True
