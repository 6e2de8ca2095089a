"""The monthly round with 9 plans and with 90: the leads' sheets, from download to import, and the table typed by hand.

Run as ``python -m benchmarks.monthly_round``, on a database of its own. Two leads share three plans, each with four
activities and two indicators, and every row has a figure and texts. Aims, in processor time: each step of the sheets
takes at most 2 s for 6 files, and at most ten times as long for 60. The table opens in 1 s, and saves 64 rows in 1 s.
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
from tests.support.monthly_round import ACTIVITIES, INDICATORS, READING, REPORT, build_round, send_back

SECONDS = 2
GROWTH = 10
TABLE = "/admin/actionplans/progress/"
TABLE_SECONDS = 1
TABLE_ROWS = 64


def main() -> None:
    call_command("prepare_database", verbosity=0)
    measure(2)  # loads the libraries and templates
    few = measure(6)
    many = measure(60)
    for step, seconds in few.items():
        report_aim(f"{step}, 6 files", seconds, SECONDS, " s")
        report_aim(f"{step}, 60 files", many[step], round(seconds * GROWTH, 1), " s")
    measure_table(3)
    for plans in (9, 90):
        for step, seconds in measure_table(plans).items():
            report_aim(f"{step}, {plans} plans", seconds, TABLE_SECONDS, " s")


def sign_in() -> Browser:
    clerk = Browser(User.objects.create_superuser("clerk@bench.example", full_name="Clerk"), lambda: None)
    clerk.client = Client(headers={"host": "localhost"})
    clerk.sign_in()
    return clerk


@transaction.atomic
def measure_table(plans: int) -> dict[str, float]:
    """Fill in the first rows of the table's first page, and leave the database as it was."""
    build_round(plans, leads=2)
    clerk = sign_in()
    times: dict[str, float] = {}
    with timed(times, "opening the table"):
        page = clerk.open(TABLE)
    form = page.form("as_of")
    rows = page.tree.xpath("//div[@role='group']/@id")[:TABLE_ROWS]
    activity = dict(zip(("percent", "narrative", "obstacle", "corrective_action"), REPORT, strict=True))
    indicator = dict(zip(("value", "note"), READING, strict=True))
    typed = {f"{row}-{name}": text for row in rows for name, text in (activity if row[0] == "a" else indicator).items()}
    with timed(times, f"saving {len(rows)} rows"):
        clerk.post(form.action, form.values | typed, follow=False)
    if ProgressEntry.objects.count() + IndicatorReading.objects.count() != len(rows):
        raise SystemExit(f"The table of {plans} plans was not saved")
    transaction.set_rollback(True)
    return times


@transaction.atomic
def measure(files: int) -> dict[str, float]:
    """Return the seconds of processor time for each step, and leave the database as it was."""
    plans = files * 3 // 2
    leads = build_round(plans, files)
    clerk = sign_in()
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
