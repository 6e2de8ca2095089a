"""Time every kind of page and file, the main writes and the commands, and print the worst.

A cost is the median processor time of the rounds, with the number of queries in brackets. Each run follows a write, so
no cache answers it. Data sets and checkouts take turns, so a busy machine affects them alike.
Under deploy/with_postgres.py the portals run on PostgreSQL.
"""

import argparse
import csv
import json
import os
import re
import shutil
import sys
from contextlib import ExitStack
from pathlib import Path

from benchmarks.sweep.portal import BENCHMARKS, Portal, opened, opened_copy
from benchmarks.sweep.report import Costs, median_cost, report
from benchmarks.sweep.tasks import GROUPS, Cost, Task

ROOT = BENCHMARKS.parent
DATA_SETS = ["demo", "office", "large"]
ROLES = ["visitor", "clerk", "facilitator", "supervisor", "staff", "admin", "council", "firm", "buyer"]
Side = tuple[Path, str]  # a checkout and a data set


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m benchmarks.sweep", description=__doc__)
    add = parser.add_argument
    add("--data", nargs="+", choices=DATA_SETS, default=DATA_SETS, help="the data sets (all)")
    add("--group", nargs="+", choices=GROUPS, default=list(GROUPS), help="what to time (all)")
    add("--role", nargs="+", choices=ROLES, help="time each page for each of these (the first role that can open it)")
    add("--only", type=re.compile, default="", metavar="PATTERN", help="a regular expression for the name or the URL")
    add("--rounds", type=positive, default=3, help="timed runs, after one to warm up (3)")
    add("--times", type=positive, default=10, help="how many times the demo the large data set is (10)")
    add("--cached", action="store_true", help="write nothing between the runs")
    add("--against", type=checkout, metavar="CHECKOUT", help="compare with this earlier checkout")
    add("--top", type=positive, default=5, help="rows for each group in a table (5)")
    add("--csv", type=Path, metavar="FILE", help="write every cost to this file")
    add("--folder", type=Path, default=ROOT / ".run" / "sweep", help="keeps the data sets for later runs (.run/sweep)")
    add("--crawl", action="store_true", help="find the pages again; automatic when the named URLs change")
    return parser.parse_args()


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text} is not a positive whole number")
    return int(text)


def checkout(text: str) -> Path:
    path = Path(text).resolve()
    if path == ROOT or not (path / "manage.py").is_file():
        raise argparse.ArgumentTypeError(f"{text} is not another checkout of the portal")
    return path


def main() -> None:
    options = parse_arguments()
    checkouts = [options.against, ROOT] if options.against else [ROOT]
    url = os.environ.get("DATABASE_URL", "")
    server = url if url.startswith("postgres") else ""
    costs: dict[Side, Costs] = {}
    for names in ([name for name in options.data if name != "office"], {"office"}.intersection(options.data)):
        with ExitStack() as stack:
            portals = {}
            for name in names:
                folder = prepare(name, checkouts[0], options)
                for code in checkouts:
                    portal = stack.enter_context(opened_copy(code, folder, is_demo=name != "office", server=server))
                    portal.call("start")
                    portals[code, name] = portal
            if portals:
                costs |= sweep(portals, options)
    if not any(costs.values()):
        sys.exit("Nothing fits this selection.")
    results = {name: costs[ROOT, name] for name in options.data}
    others = {name: costs[options.against, name] for name in options.data if options.against}
    print(*report(results, others, options.top), sep="\n")
    if options.csv:
        write_csv(options.csv, costs)


def prepare(name: str, code: Path, options: argparse.Namespace) -> Path:
    """The folder of a data set, which is built unless it is there. An interrupted build is never reused."""
    folder = options.folder.resolve() / (f"large-{options.times}" if name == "large" else name)
    if folder.exists():
        return folder
    draft = folder.with_suffix(".part")
    shutil.rmtree(draft, ignore_errors=True)
    if name == "large":
        shutil.copytree(prepare("demo", code, options), draft)
    say(f"Building {folder}")
    with opened(code, draft, is_demo=name != "office") as portal:
        portal.call("build", name, options.times)
    return draft.rename(folder)


def sweep(portals: dict[Side, Portal], options: argparse.Namespace) -> dict[Side, Costs]:
    """The large data set has all rows of the demo, so the two share their URLs."""
    name = next(name for _code, name in portals)
    tasks = select(find_tasks(portals[ROOT, name], name, options), options)
    say(f"Timing {len(tasks)} kinds on {', '.join(dict.fromkeys(name for _code, name in portals))}")
    costs: dict[Side, Costs] = {side: {} for side in portals}
    for task in tasks:
        runs = {side: [] for side, portal in portals.items() if portal.call("run", task, options.cached)}
        for _round in range(options.rounds):
            for side, found in runs.items():
                found.append(portals[side].call("run", task, options.cached))
        for side in portals:
            if side in runs and all(runs[side]):
                costs[side][task] = median_cost([Cost(*run) for run in runs[side]])
            elif side[0] == ROOT and not options.role:
                say(f"Refused on {side[1]}: {task.group} {task.name} {task.url}")
    return costs


def find_tasks(portal: Portal, name: str, options: argparse.Namespace) -> list[Task]:
    """A crawl takes as long as a round, so its result is kept beside the data sets."""
    file = options.folder / ("office.json" if name == "office" else "demo.json")
    crawl = json.loads(file.read_text(encoding="utf-8")) if file.exists() else {}
    views = portal.call("views")
    if options.crawl or crawl.get("views") != views:
        say(f"Finding the pages of {name}")
        crawl = portal.call("crawl") | {"views": views}
        file.write_text(json.dumps(crawl, indent=1), encoding="utf-8")
    say(f"{len(crawl['missed'])} named URLs redirect or opened for no role: see “missed” in {file}")
    return [Task(*fields) for fields in portal.call("tasks", crawl["pages"])]


def select(tasks: list[Task], options: argparse.Namespace) -> list[Task]:
    tasks = [task for task in tasks if task.group in options.group]
    tasks = [task for task in tasks if options.only.search(task.name) or options.only.search(task.url)]
    if options.role:
        tasks = [task._replace(role=role) for task in tasks if task.url for role in options.role]
    return list(dict.fromkeys(tasks))


def write_csv(path: Path, costs: dict[Side, Costs]) -> None:
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["checkout", "data", *Task._fields, *Cost._fields])
        for side, found in costs.items():
            writer.writerows([*side, *task, f"{cost.milliseconds:.1f}", cost.queries] for task, cost in found.items())


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


if __name__ == "__main__":
    main()
