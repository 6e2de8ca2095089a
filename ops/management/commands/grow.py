from argparse import ArgumentParser
from pathlib import Path
from time import monotonic
from typing import Any

from django.core.exceptions import ValidationError
from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from core.commands import TranslatedCommand
from core.paths import brought_along
from council.models import Cluster
from ops.loading.council import DataFileError
from ops.loading.growing import KINDS, grow
from ops.loading.loading import load_cluster
from persian.digits import localised

SAMPLE = Path("samples/khuzestan/reported.toml")
REFUSALS = (ValidationError, DataFileError)
USUAL = {"firms": 100_000, "decisions": 27_000, "enrolments": 100_000, "entries": 1_000_000}


class Command(TranslatedCommand):
    help = (
        "Fill a database with as much sample data as a large cluster might collect, for benchmarks. Works only if it "
        "holds nothing but sample data; an empty database gets the sample data first."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        for kind, usual in USUAL.items():
            parser.add_argument(f"--{kind}", type=int, default=usual, help=(f"the final total ({usual:,})"))

    def handle(self, *args: Any, **options: Any) -> None:
        started = monotonic()
        try:
            if not Cluster.objects.exists():
                self.in_portal_language(lambda: load_cluster(brought_along(SAMPLE), with_sample=True), *REFUSALS)
            there = self.in_portal_language(lambda: grow({kind: options[kind] for kind in KINDS}), *REFUSALS)
        except REFUSALS as error:
            raise CommandError("\n".join(getattr(error, "messages", [str(error)]))) from error
        if options["verbosity"]:
            for kind, number in there.items():
                self.stdout.write(f"  {localised(f'{number:,}'):>12}  {KINDS[kind][0]._meta.verbose_name_plural}")
            self.stdout.write(
                _("Finished in %(seconds)s seconds.") % {"seconds": localised(round(monotonic() - started))}
            )
