"""``python -m benchmarks.compare [OTHER_CHECKOUT] DEMO_FOLDER``: the main pages, alone or beside another version.

Each version works on its own copy of a demo's SQLite database, which the older one must be able to open. They take
turns, and processor time is measured, so a busy machine affects both alike.
"""

import argparse
import datetime as dt
import gc
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

ROUNDS = 7
# Who opens each page, and its URL. ``year`` is the current year, and ``plan`` the key of its first plan.
PAGES = {
    "directory": "visitor /members/",
    "home": "visitor /",
    "year": "visitor /progress/{year}/",
    "market": "visitor /market/",
    "plan": "visitor /progress/1403/plans/5/",
    "plan of the current year": "visitor /progress/{year}/plans/1/",
    "results": "visitor /results/",
    "admin dashboard": "facilitator /admin/",
    "admin plan": "facilitator /admin/actionplans/actionplan/{plan}/change/",
    "planning": "facilitator /admin/actionplans/actionplan/year/{year}/",
    "progress list": "facilitator /admin/actionplans/progress/",
    "verification": "supervisor /admin/actionplans/verify/",
    "members list": "facilitator /admin/members/firm/",
}
CASES = FIRST, NEXT, QUIET = "first page after a write", "a further page after it", "five minutes later"


class Version:
    def __init__(self, checkout: Path, database: Path) -> None:
        environment = os.environ | {"DATABASE_URL": f"sqlite:///{database}", "PYTHONPATH": str(checkout)}
        environment["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"
        self.checkout = checkout
        self.process: Any = subprocess.Popen(
            [sys.executable, "-P", __file__], env=environment, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE
        )
        self.costs: dict[tuple[str, str], list[list[float]]] = {(page, case): [] for page in PAGES for case in CASES}

    def ask(self, order: str) -> Any:
        print(order, file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline() or sys.exit(f"{self.checkout} failed at: {order}"))

    def cost(self, page: str, case: str) -> str:
        milliseconds, queries = map(statistics.median, zip(*self.costs[page, case][1:], strict=True))
        return f"{milliseconds:.0f} ms ({queries:.0f})"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("other", nargs="?", type=Path, help="the checkout to compare this one with")
    parser.add_argument("demo", type=Path, help="the folder that holds the demo's db.sqlite3")
    parser.add_argument("--page", action="append", choices=PAGES, help="measure only this page; may be repeated")
    options = parser.parse_args()
    database = options.demo / "db.sqlite3"
    checkouts = [options.other, Path.cwd()] if options.other else [Path.cwd()]
    for file in [database, *(checkout / "manage.py" for checkout in checkouts)]:
        if not file.is_file():
            parser.error(f"{file} does not exist.")
    measure(checkouts, database, [page for page in PAGES if page in (options.page or PAGES)])


def measure(checkouts: list[Path], database: Path, pages: list[str]) -> None:
    steps = [step for page in pages for step in (("write", ""), (page, FIRST))]
    steps += [("write", ""), ("visitor /en/progress/{year}/", ""), *((page, NEXT) for page in pages)]
    steps += [("wait", ""), *((page, QUIET) for page in pages)]
    with tempfile.TemporaryDirectory() as folder:
        versions = [
            Version(checkout.resolve(), Path(shutil.copy(database, f"{folder}/{number}.sqlite3")))
            for number, checkout in enumerate(checkouts)
        ]
        for order, case in steps * (ROUNDS + 1):
            for version in versions:
                cost = version.ask(PAGES.get(order, order))
                if case:
                    version.costs[order, case].append(cost)
        for version in versions:
            version.process.communicate()
    print(f"| page | {' | '.join(CASES)} |\n|---|---:|---:|---:|")
    for page in pages:
        cells = [" → ".join(version.cost(page, case) for version in versions) for case in CASES]
        print(f"| {page} | {' | '.join(cells)} |")


def serve() -> None:
    """Runs with the code of one version, and answers each order with its milliseconds and queries."""
    import django
    import time_machine

    django.setup()
    from django.conf import settings
    from django.core.management import call_command
    from django.db import connection
    from django.test import Client
    from django.test.utils import CaptureQueriesContext

    from accounts.models import User
    from council.models import Cluster, ProgramYear

    call_command("migrate", verbosity=0, stdout=sys.stderr)
    settings.CACHE_PAGES = True
    year = ProgramYear.objects.current()
    keys = {"year": year.year, "plan": year.plans.get(number=1).pk}
    clients = {role: Client(SERVER_NAME="localhost") for role in ("visitor", "facilitator", "supervisor")}
    for role in clients.keys() - {"visitor"}:
        clients[role].force_login(User.objects.get(email__startswith=f"{role}@"))
    clock = time_machine.travel(dt.datetime.now(dt.UTC)).start()
    gc.collect()
    gc.freeze()
    for order in map(str.strip, sys.stdin):
        role, _, url = order.partition(" ")
        with CaptureQueriesContext(connection) as queries:
            start = time.process_time()
            if order == "write":
                Cluster.objects.update(name_en=f"Cluster {start}")
            elif order == "wait":
                clock.shift(dt.timedelta(minutes=5))
                call_command("tick", stdout=sys.stderr)
            elif (status := clients[role].get(url.format(**keys)).status_code) != 200:
                sys.exit(f"{url} answered {status}.")
            print(json.dumps([(time.process_time() - start) * 1000, len(queries)]), flush=True)
        connection.queries_log.clear()


if __name__ == "__main__":
    if __spec__ is None:  # started by its path, from ``Version``
        serve()
    else:
        main()
