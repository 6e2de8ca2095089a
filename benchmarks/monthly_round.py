"""The monthly round with 6 leads and with 60: downloading their sheets, the preview of them all, and the import.

Run as ``python -m benchmarks.monthly_round``, on a database of its own. Two leads share three plans, each with four
activities and two indicators, and every row has a figure and texts. Aims: each step takes at most 2 s of processor time
for 6 files, and at most ten times as long for 60.
"""

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.management import call_command
from django.db import transaction
from django.test import Client

from accounts.models import User
from actionplans.models import IndicatorReading, ProgressEntry
from benchmarks.aims import report_aim
from tests.actionplans.lead_files import collect, sheet_url
from tests.simulation.browser import Browser
from tests.support.monthly_round import ACTIVITIES, INDICATORS, build_round, send_back

SECONDS = 2
GROWTH = 10


def main() -> None:
    call_command("prepare_database", verbosity=0)
    measure(2)  # loads the libraries and templates
    few = measure(6)
    many = measure(60)
    for step, seconds in few.items():
        report_aim(f"{step}, 6 files", seconds, SECONDS, " s")
        report_aim(f"{step}, 60 files", many[step], round(seconds * GROWTH, 1), " s")


@transaction.atomic
def measure(files: int) -> dict[str, float]:
    """Return the seconds of processor time for each step, and leave the database as it was."""
    plans = files * 3 // 2
    leads = build_round(plans, files)
    clerk = Browser(User.objects.create_superuser("clerk@bench.example", full_name="Clerk"), lambda: None)
    clerk.client = Client(headers={"host": "localhost"})
    clerk.sign_in()
    times: dict[str, float] = {}
    with timed(times, "download"):
        sheets = [clerk.open(sheet_url(lead)).content for lead in leads]
    filled = [send_back(content, f"{place}.xlsx") for place, content in enumerate(sheets)]
    with timed(times, "preview"):
        preview = collect(clerk, *filled)
    form = preview.form(button=("act", "write"))
    with timed(times, "import"):
        form.submit({"act": "write"})
    counts = (ProgressEntry.objects.count(), IndicatorReading.objects.count())
    if counts != (plans * len(ACTIVITIES), plans * len(INDICATORS)):
        raise SystemExit(f"{files} files gave {counts} reports and readings")
    transaction.set_rollback(True)
    return times


@contextmanager
def timed(times: dict[str, float], step: str) -> Iterator[None]:
    started = time.process_time()
    yield
    times[step] = time.process_time() - started


if __name__ == "__main__":
    main()
