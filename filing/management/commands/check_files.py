from django.core.files.storage import default_storage
from django.core.management.base import BaseCommand, CommandError

from filing.content import names_there, sha256_of
from filing.models import StoredFile
from filing.storage import StorageError


class Command(BaseCommand):
    help = "Check stored files against their records. Missing or changed files are errors; orphaned files are listed."

    def handle(self, *args, **options):
        """Left-overs come from rolled-back uploads; they harm nobody and may be removed by hand."""
        rows = {row.path: row for row in StoredFile.objects.all()}
        try:
            wrong = sorted(filter(None, map(self.fault, rows.values())))
            left_over = sorted(set(names_there(default_storage)) - set(rows))
        except StorageError as error:
            raise CommandError(f"The upload storage is not responding: {error}") from error
        for line in wrong + [f"left over {path}" for path in left_over]:
            self.stdout.write(line)
        if wrong:
            raise SystemExit(1)
        self.stdout.write(f"{len(rows)} stored files are unchanged since upload.")

    def fault(self, row):
        try:
            same = sha256_of(row.path) == row.sha256
        except FileNotFoundError:
            return f"missing {row.path} {row.name}"
        return None if same else f"changed {row.path} {row.name}"
