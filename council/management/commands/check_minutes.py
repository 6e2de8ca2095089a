from django.core.management.base import BaseCommand

from council.domain.minutes.check import faults
from council.models import Minutes
from council.services import freeze_missing


class Command(BaseCommand):
    help = "Check finalised minutes against their hash, the audit log and the meeting's records."

    def add_arguments(self, parser):
        parser.add_argument(
            "--freeze",
            action="store_true",
            help=("first store documents for minutes that were finalised before the portal stored them"),
        )

    def handle(self, *args, **options):
        """Names each difference; the exit status says whether there is one."""
        if options["freeze"]:
            for meeting in freeze_missing():
                self.stdout.write(f"{meeting.key}: stored now")
        wrong = faults()
        for line in wrong:
            self.stdout.write(line)
        if wrong:
            raise SystemExit(1)
        self.stdout.write(f"Finalised minutes checked and unchanged: {Minutes.objects.count()}.")
