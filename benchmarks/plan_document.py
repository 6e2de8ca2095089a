"""The action-plan document of nine plans and of ninety, each with five activities, three indicators and two funders.

Run as ``python -m benchmarks.plan_document``, on a database of its own. Aims: nine plans take under two seconds, and
ninety at most ten times as long.
"""

import datetime as dt
import os
import time
from collections.abc import Callable
from decimal import Decimal

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.management import call_command

from benchmarks.aims import report_aim
from council.models import ProgramYear
from editions.documents.plans.files import plans_pdf, plans_word
from editions.documents.plans.reading import read_approved
from editions.documents.plans.values import PlanDocument
from tests.support import build

SECONDS = 2
GROWTH = 10
WRITERS = {"PDF": plans_pdf, "Word": plans_word}


def main() -> None:
    call_command("prepare_database", verbosity=0)
    build.cluster()
    year = build.year()
    add_plans(year, 9)
    nine = {name: measure(write, year) for name, write in WRITERS.items()}
    add_plans(year, 81)
    for name, write in WRITERS.items():
        report_aim(f"{name}, nine plans", nine[name], SECONDS, " s")
        report_aim(f"{name}, ninety plans", measure(write, year), round(nine[name] * GROWTH, 1), " s")


def add_plans(year: ProgramYear, count: int) -> None:
    decision = build.adopted_decision()
    for _plan in range(count):
        plan = build.plan(year=year, weight=Decimal(1))
        for step in range(1, 6):
            finish = year.start + dt.timedelta(days=50 * step + plan.number)
            build.activity(plan, weight=Decimal(20), title=f"{plan.title}، گام {step}", finish=finish)
        for step in range(3):
            build.indicator(plan, target=plan.number + step)
        for funder in ("parks", "guild"):
            build.funding(plan, approved=plan.number * 10**9, institution=build.institution(funder), decision=decision)
        build.approve(plan, decision)


def measure(write: Callable[[PlanDocument], bytes], year: ProgramYear) -> float:
    """Seconds of processor time for reading and writing."""
    started = time.process_time()
    write(read_approved(year, year.end))
    return time.process_time() - started


if __name__ == "__main__":
    main()
