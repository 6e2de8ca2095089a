import time
from argparse import SUPPRESS, ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError, connection

from core import maintenance
from core.command_name import COMMAND
from ops.backups import BackupError
from ops.backups.create import engine
from ops.backups.encryption import key_for
from ops.backups.restore import Restored, read_backup, restore_backup
from ops.backups.settings_file import values_in, with_environment, write_settings
from ops.upgrade import UpgradeError
from ops.upgrade.processes import BY_HAND, begin_anew
from ops.upgrade.runner import QUIET_AFTER, alone, refuse_while_others_work
from ops.upgrade.steps import ON_THE_TABLES, checks, run_check


def bring_up_to_date() -> None:
    for step in ON_THE_TABLES:
        step.act()


def refuse_data_of_others() -> None:
    """The settings of a backup name the database of the portal that it was made of, which may run on this machine."""
    if engine().has_data():
        raise BackupError(
            f"This folder has no settings, and the database that those of the backup name, "
            f"{connection.settings_dict['NAME']}, holds data: it may be that of a portal that runs. "
            f"To try the backup, name another one: DATABASE_URL='…' {COMMAND} restore … "
            "To replace these data, add --with-settings."
        )


@contextmanager
def at_rest() -> Iterator[None]:
    """Pages say that they are away and the worker waits; afterwards both have to begin anew, or go on as before."""
    if engine().has_data():
        refuse_while_others_work()
    before = maintenance.read()
    maintenance.begin()
    try:
        time.sleep(QUIET_AFTER if engine().has_data() else 0)
        yield
    except BaseException:
        maintenance.end()
        if before is not None:
            maintenance.write(before)
        raise
    maintenance.finish()


class Command(BaseCommand):
    help = (
        "Put the portal of a backup in the place of this one: database, uploads, and settings where there are none. "
        "What stood here before is backed up."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="such as backups/portal-20261223T220000Z.tar")
        parser.add_argument("--check", action="store_true", help="only read the file and say what is in it")
        parser.add_argument("--with-settings", action="store_true", help="also replace the .env that is here")
        parser.add_argument("--discard-present", action="store_true", help="do not back up what stands here now")
        parser.add_argument("--settings-to", type=Path, help=SUPPRESS)  # added by manage.py

    def handle(self, *args: Any, **options: Any) -> None:
        try:
            with alone("restore …"):
                key = key_for(options["file"], settings.BACKUP_KEY)
                if options["check"]:
                    self.describe(read_backup(options["file"], key))
                    return
                if options["settings_to"] and not options["with_settings"]:
                    refuse_data_of_others()
                keep = not options["discard_present"]
                restored = restore_backup(
                    options["file"], key, bring_up_to_date=bring_up_to_date, at_rest=at_rest(), keep_former=keep
                )
        except (BackupError, DatabaseError, UpgradeError) as error:
            raise CommandError(f"Nothing was restored. {error}") from error
        self.describe(restored.manifest)
        if restored.former:
            self.stdout.write(f"What stood here before is in {restored.former}.")
        self.write_settings(restored, options["settings_to"])
        self.finish()

    def describe(self, manifest: dict[str, Any]) -> None:
        rows, uploads = manifest["rows"], sum(name.startswith("files/") for name in manifest["sha256"])
        self.stdout.write(
            f"Backup of {manifest['time'][:16]} UTC, release {manifest['version']}: "
            f"{sum(rows.values())} rows in {len(rows)} tables, {uploads} uploads."
        )

    def write_settings(self, restored: Restored, place: Path | None) -> None:
        """Where there are some already, only a lost key is told of."""
        if place:
            former = place.with_name(f"{place.name}.former")
            if place.exists():
                place.replace(former)
                self.stdout.write(f"The settings that stood here before are in {former}.")
            write_settings(with_environment(restored.settings), place)
            self.stdout.write(f"The settings are in {place}.")
        elif values_in(restored.settings).get("SECRET_KEY") not in {
            settings.SECRET_KEY,
            *settings.SECRET_KEY_FALLBACKS,
        }:
            self.stderr.write(
                "The backup has another SECRET_KEY than this machine: nobody's authenticator app will be accepted. "
                "Restore again with --with-settings, or put the old key into SECRET_KEY_FALLBACKS."
            )

    def finish(self) -> None:
        """The pages come back first; every check follows, and those that complain say why."""
        if not settings.DEBUG and not (Path(settings.STATIC_ROOT) / "staticfiles.json").exists():
            call_command("collectstatic", interactive=False, verbosity=0)
        restart = begin_anew()
        complaints = [name for name in ("check", *checks()) if not self.passes(name)]
        if not complaints:
            self.stdout.write("The data are restored and checked.")
        self.stdout.write(restart)
        if restart.startswith(BY_HAND):
            self.stdout.write("Until then, pages answer 503.")
        if complaints:
            raise CommandError(f"The data are restored, but these checks complain: {', '.join(complaints)}.")

    def passes(self, name: str) -> bool:
        passed, output = run_check(name)
        (self.stdout if passed else self.stderr).write(f"{name}: {output}")
        return passed
