from django.core.management.base import BaseCommand, CommandError

from editions.models import YearEdition
from editions.services.verifying import faults
from filing.storage import StorageError


class Command(BaseCommand):
    help = (
        "Check every final annual report, list any problems and exit with status 1 if there are any. Checks each "
        "report's data and files against their hashes and the audit log, the chain of reports, every audit entry and "
        "checksum, and the underlying records: progress reports, verifications and their authors, evidence files, "
        "decisions, minutes and approved plans. Does not check funding, courses, firms, market gaps or the handover "
        "(which keep changing after a report), people's seats and roles, or checksums printed or stored elsewhere."
    )

    def handle(self, *args, **options):
        found = 0
        try:
            for fault in faults():
                self.stdout.write(fault)
                found += 1
        except StorageError as error:
            raise CommandError(f"The upload storage is not responding: {error}") from error
        if found:
            raise SystemExit(1)
        count = YearEdition.objects.frozen().count()
        self.stdout.write(
            f"{count} annual reports checked: records, files, chain, checksums and histories are unchanged."
        )
