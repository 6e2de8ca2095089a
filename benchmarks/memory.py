"""The memory of a running portal, with all its processes, before and after it has made documents.

Run as ``python -m benchmarks.memory [start|host]``, on a database of its own. The year has ``PLANS`` plans (default 9),
each with a paragraph a month for its four activities. ``DOCUMENTS`` different PDFs (default 36) report on nine months.
"""

import datetime as dt
import io
import os
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.management import call_command
from django.db import connection

from benchmarks.reported_plans import add_plans
from benchmarks.served import Server
from benchmarks.started import started
from council.models import ProgramYear
from editions.domain.period_addresses import Scope
from persian.jalali import month_bounds
from tests.support import build

PLANS = int(os.environ.get("PLANS", "9"))
DOCUMENTS = int(os.environ.get("DOCUMENTS", "36"))
MONTHS = 9
PAGES = ["/", "/progress/1403/", "/progress/1403/plans/1/", "/council/decisions/", "/members/", "/en/"]


def main() -> None:
    call_command("prepare_database", verbosity=0)
    year = build.year()
    add_plans(year, PLANS, months=MONTHS, decision=build.adopted_decision(), clerk=build.user(), sentences=5)
    measure(sys.argv[1] if sys.argv[1:] else "start", year)


def measure(command: str, year: ProgramYear) -> None:
    call_command("check_minutes", freeze=True, stdout=io.StringIO())  # or the nightly job would report them
    documents = document_urls(year)
    connection.close()
    with started(command) as portal:
        report(portal, "starting, with the backup if one is due", lambda: wait_for_backup(portal))
        report(portal, "pages", lambda: download(portal, PAGES * 10, at_once=3))
        report(portal, f"{DOCUMENTS} PDFs of {PLANS} plans, one at a time", lambda: download(portal, documents))
        report(portal, "three at a time", lambda: download(portal, document_urls(year, shift=1)[:6], at_once=3))


def wait_for_backup(portal: Server) -> None:
    while True:
        time.sleep(1)  # polling another process: there is nothing to wait on
        with suppress(OSError):  # a process ended while it was being read
            if not any(b"nightly" in Path(f"/proc/{pid}/cmdline").read_bytes() for pid in portal.processes()):
                return


def document_urls(year: ProgramYear, shift: int = 0) -> list[str]:
    """Each period differs, so no cache has it."""
    _first, last = month_bounds(year.year, MONTHS)
    first = year.start + dt.timedelta(days=shift)
    return [Scope(year, first, last - dt.timedelta(days=days)).url("editions:state_pdf") for days in range(DOCUMENTS)]


def download(portal: Server, urls: list[str], *, at_once: int = 1) -> None:
    with ThreadPoolExecutor(at_once) as visitors:
        statuses = {status for status, _headers, _body in visitors.map(portal.ask, urls)}
    if statuses != {200}:
        sys.exit(f"The portal answered {statuses}.")


def report(portal: Server, what: str, work: Callable[[], None]) -> None:
    peak = 0.0
    with ThreadPoolExecutor(1) as background:
        running = background.submit(work)
        while not running.done():
            with suppress(OSError):  # a process ended while it was being read
                peak = max(peak, portal.memory())
            time.sleep(0.2)  # the interval between samples
        running.result()
    print(f"{what}: at most {peak:.0f} MB, and {portal.memory():.0f} MB afterwards", flush=True)


if __name__ == "__main__":
    main()
