"""``python -m benchmarks.compare OTHER_CHECKOUT DEMO_FOLDER``: the main pages in two versions, side by side.

Each version works on its own copy of a demo's SQLite database, which the older one must be able to open. They take
turns, and processor time is measured, so a busy machine affects both alike.
"""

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
PAGES = {
    "directory": "/members/",
    "home": "/",
    "year": "/progress/{year}/",
    "market": "/market/",
    "plan": "/progress/1403/plans/5/",
    "results": "/results/",
    "admin dashboard": "/admin/",
}
CASES = FIRST, NEXT, QUIET = "first page after a write", "a further page after it", "five minutes later"


class Version:
    def __init__(self, checkout: Path, database: Path) -> None:
        environment = os.environ | {"DATABASE_URL": f"sqlite:///{database}", "PYTHONPATH": str(checkout)}
        environment["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"
        self.process: Any = subprocess.Popen(
            [sys.executable, "-P", __file__], env=environment, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE
        )
        self.costs: dict[tuple[str, str], list[list[float]]] = {(page, case): [] for page in PAGES for case in CASES}

    def ask(self, order: str) -> Any:
        print(order, file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def cost(self, page: str, case: str) -> str:
        milliseconds, queries = map(statistics.median, zip(*self.costs[page, case][1:], strict=True))
        return f"{milliseconds:.0f} ms ({queries:.0f})"


def main(other: Path, demo: Path) -> None:
    steps = [step for page in PAGES for step in (("write", ""), (page, FIRST))]
    steps += [("write", ""), ("/en/progress/{year}/", ""), *((page, NEXT) for page in PAGES)]
    steps += [("wait", ""), *((page, QUIET) for page in PAGES)]
    with tempfile.TemporaryDirectory() as folder:
        versions = [
            Version(checkout.resolve(), Path(shutil.copy(demo / "db.sqlite3", f"{folder}/{number}.sqlite3")))
            for number, checkout in enumerate([other, Path.cwd()])
        ]
        for order, case in steps * (ROUNDS + 1):
            for version in versions:
                cost = version.ask(PAGES.get(order, order))
                if case:
                    version.costs[order, case].append(cost)
        for version in versions:
            version.process.communicate()
    print(f"| page | {' | '.join(CASES)} |\n|---|---:|---:|---:|")
    for page in PAGES:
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
    settings.CACHE_PAGES, year = True, ProgramYear.objects.current().year
    visitor, staff = Client(SERVER_NAME="localhost"), Client(SERVER_NAME="localhost")
    staff.force_login(User.objects.get(email__startswith="facilitator@"))
    clock = time_machine.travel(dt.datetime.now(dt.UTC)).start()
    gc.collect()
    gc.freeze()
    for order in map(str.strip, sys.stdin):
        with CaptureQueriesContext(connection) as queries:
            start = time.process_time()
            if order == "write":
                Cluster.objects.update(name_en=f"Cluster {start}")
            elif order == "wait":
                clock.shift(dt.timedelta(minutes=5))
                call_command("tick", stdout=sys.stderr)
            elif (staff if order == "/admin/" else visitor).get(order.format(year=year)).status_code != 200:
                sys.exit(f"{order} did not open.")
            print(json.dumps([(time.process_time() - start) * 1000, len(queries)]), flush=True)
        connection.queries_log.clear()


if __name__ == "__main__":
    if __spec__ is None:  # started by its path, from ``Version``
        serve()
    else:
        main(*map(Path, sys.argv[1:]))
