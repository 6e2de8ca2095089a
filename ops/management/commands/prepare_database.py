"""``manage.py prepare_database``: ``migrate``, starting from the schema snapshot if the database has no tables."""

from typing import Any

from django.core.management import BaseCommand, call_command

from ops.schema.snapshot import load_snapshot


class Command(BaseCommand):
    help = "Apply the migrations. A database that has no tables starts from the schema snapshot, which is much faster."

    def handle(self, *args: Any, verbosity: int, **options: Any) -> None:
        if load_snapshot() and verbosity:
            self.stdout.write("Loaded the schema snapshot.")
        call_command("migrate", interactive=False, verbosity=verbosity, stdout=self.stdout, stderr=self.stderr)
