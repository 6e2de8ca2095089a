"""``manage.py prepare_database``: ``migrate`` without questions."""

from typing import Any

from django.core.management import BaseCommand, call_command


class Command(BaseCommand):
    help = "Apply the migrations. A database that has no tables starts from the schema snapshot, which is much faster."

    def handle(self, *args: Any, verbosity: int, **options: Any) -> None:
        call_command("migrate", interactive=False, verbosity=verbosity, stdout=self.stdout, stderr=self.stderr)
