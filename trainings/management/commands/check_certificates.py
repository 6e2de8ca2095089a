from django.core.management.base import BaseCommand

from trainings.models import Certificate
from trainings.services.certifying.checking import Verdict, verdict_on

WORDS = {
    Verdict.ALTERED: ("has changed since it was issued: its record, hash and audit log entry do not match"),
    Verdict.FOREIGN: "was issued by another portal",
}


class Command(BaseCommand):
    help = "Check every certificate against its hash and the audit log. The exit status shows whether all match."

    def handle(self, *args, **options):
        """One query for each certificate; those whose data were removed on request are no fault."""
        wrong = 0
        for certificate in Certificate.objects.order_by("pk").iterator(chunk_size=500):
            if words := WORDS.get(verdict_on(certificate)):
                self.stdout.write(f"{certificate.code}: {words}")
                wrong += 1
        if wrong:
            raise SystemExit(1)
        self.stdout.write("Every certificate is unchanged since it was issued.")
