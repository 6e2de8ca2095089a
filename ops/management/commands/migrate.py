"""Django's ``migrate``, which gives a new database the schema snapshot first and the roles afterwards."""

from typing import Any

from django.contrib.auth.models import Group
from django.core.management import CommandError
from django.core.management.commands import migrate

from accounts.domain.roles import apply_roles
from ops.backups.lost_data import describe_lost_data
from ops.schema.snapshot import load_snapshot

PARTIAL_RUN_OPTIONS = ("app_label", "check_unapplied", "fake", "plan", "prune")


class Command(migrate.Command):
    is_typed = False  # a restore and a move to PostgreSQL call it on databases of their own

    def run_from_argv(self, argv: list[str]) -> None:
        self.is_typed = True
        super().run_from_argv(argv)

    def handle(self, *args: Any, **options: Any) -> None:
        is_full_run = not any(options[name] for name in PARTIAL_RUN_OPTIONS)
        if self.is_typed and (refusal := describe_lost_data()):
            raise CommandError(refusal)
        if is_full_run and load_snapshot() and options["verbosity"]:
            self.stdout.write("Loaded the schema snapshot.")
        super().handle(*args, **options)
        if is_full_run and not Group.objects.exists():
            apply_roles()
