"""A quarter's files for nine plans and for ninety, each with four activities and two indicators, reported monthly.

Run as ``python -m benchmarks.period_report``, on a database of its own. Aims: nine plans take under a second, and
ninety at most ten times as long.
"""

import os
import time
from collections.abc import Callable

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.management import call_command

from benchmarks.aims import report_aim
from benchmarks.reported_plans import add_plans
from council.models import ProgramYear
from editions.documents.interim import files
from editions.documents.interim.period import period_document
from editions.documents.interim.reading import Document
from persian.jalali import quarter_bounds
from tests.support import build

SECONDS = 1
GROWTH = 10
WRITERS = {
    "PDF": files.state_pdf,
    "Word": files.state_word,
    "slides": files.state_slides,
    "picture": files.state_picture,
}


def main() -> None:
    call_command("prepare_database", verbosity=0)
    year = build.year()
    for write in WRITERS.values():  # loads the libraries
        measure(write, year)
    decision = build.adopted_decision()
    clerk = build.user()
    add_plans(year, 9, months=9, decision=decision, clerk=clerk)
    nine = {name: measure(write, year) for name, write in WRITERS.items()}
    add_plans(year, 81, months=9, decision=decision, clerk=clerk)
    for name, write in WRITERS.items():
        report_aim(f"{name}, nine plans", nine[name], SECONDS, " s")
        report_aim(f"{name}, ninety plans", measure(write, year), round(nine[name] * GROWTH, 1), " s")


def measure(write: Callable[[Document], bytes], year: ProgramYear) -> float:
    """Seconds of processor time for reading and writing."""
    first, last = quarter_bounds(year.year, 3)
    started = time.process_time()
    write(period_document(year, first=first, last=last))
    return time.process_time() - started


if __name__ == "__main__":
    main()
