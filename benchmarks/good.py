"""``python -m benchmarks.good``: page cache, throughput, memory and page size, with real servers on both databases.

Each figure is a size, or a ratio to a baseline from the same run. ``--write`` updates ``benchmarks/RESULTS.md``.
"""

import gzip
import json
import os
import platform
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

YEAR = "/progress/1403/"
ROUNDS = 5
REQUESTS = 200
RUSHES = 11  # two-second load tests, alternating so that background load affects all targets alike
STARTS = 3  # nginx restarts, because throughput varies between them
RESULTS = Path(__file__).with_name("RESULTS.md")
PUBLIC = ["/", YEAR, f"{YEAR}plans/", f"{YEAR}plans/1/", "/council/decisions/", "/members/", "/trainings/", "/en/"]
ROWS = {  # name -> (label, baseline, unit)
    "warm": ("the year's page from the page cache, processor time", "bare Django's “hello”, same server", ""),
    "unchanged": ("the same as a 304 response", "bare Django's “hello”, same server", ""),
    "rush": ("cached responses a second, 64 connections, behind nginx", "nginx, the same bytes as a file", ""),
    "alone": ("the same from gunicorn alone", "nginx, the same bytes as a file", ""),
    "memory": ("memory of three workers and their master", "", " MB"),
    "visit": ("bytes sent for a first visit to the year's page", "", " kB"),
    "height": ("height of the year's page at 360 px", "", " px"),
    "english": ("the same in English", "", " px"),
}
HEIGHT = "document.documentElement.scrollHeight"
SIDES = {"SQLite": [sys.executable], "PostgreSQL": [sys.executable, "deploy/with_postgres.py", sys.executable]}


def main():
    if "--one" in sys.argv:
        print(json.dumps(measure()))
        return
    found = {}
    for side, command in SIDES.items():
        environment = {name: value for name, value in os.environ.items() if name != "DATABASE_URL"}
        done = subprocess.run(
            [*command, "-m", "benchmarks.good", "--one"], env=environment, stdout=subprocess.PIPE, text=True, check=True
        )
        found[side] = json.loads(done.stdout.splitlines()[-1])
    table = "\n".join(lines(found))
    print(table)
    if "--write" in sys.argv:
        write(table)


def lines(found):
    yield f"| | relative to | {' | '.join(found)} |"
    yield f"|---|---|{'---:|' * len(found)}"
    for name, (what, against, unit) in ROWS.items():
        values = [shown(side.get(name), unit) for side in found.values()]
        yield f"| {what} | {against} | {' | '.join(values)} |"


def shown(value, unit):
    if value is None:
        return "not measured"
    digits = {"": 2, " kB": 1}.get(unit, 0)
    return f"{value:,.{digits}f}{unit}"


def measure():
    """Measure every row on the database in DATABASE_URL."""
    import django

    django.setup()
    from benchmarks import served

    served.load_sample()
    found = {}
    with tempfile.TemporaryDirectory(prefix="portal-good-", ignore_cleanup_errors=True) as folder:
        kit = served.Kit(Path(folder))
        with served.hello(1) as hello, kit.web(1) as web:
            found |= costs(hello, web)
        with kit.web(3) as web:
            for path in PUBLIC * 30:  # enough for every worker to render every page
                web.ask(path)
            found["memory"] = web.memory()
            found |= rushes(kit, web)
            found |= looked_at(f"http://{served.HOST}:{web.port}{YEAR}")
    return found


def costs(hello, web):
    """Processor time of a cache hit and a 304, relative to bare Django, in alternating rounds."""
    tag = web.ask(YEAR)[1]["ETag"]
    warm = []
    unchanged = []
    for _round in range(ROUNDS):
        empty = hello.cost("/", REQUESTS)
        warm.append(web.cost(YEAR, REQUESTS) / empty)
        unchanged.append(web.cost(YEAR, REQUESTS, If_None_Match=tag) / empty)
    return {"warm": statistics.median(warm), "unchanged": statistics.median(unchanged)}


def rushes(kit, web):
    """Throughput of the cached page, relative to nginx serving the same bytes as a static file."""
    from benchmarks import served

    packed = web.ask(YEAR, Accept_Encoding="gzip")[2]
    (kit.static / "page.html.gz").write_bytes(packed)
    (kit.static / "page.html").write_bytes(gzip.decompress(packed))
    sides = {
        "rush": f"https://{served.HOST}:{kit.https}{YEAR}",
        "file": f"https://{served.HOST}:{kit.https}/static/page.html",
        "alone": f"http://{served.HOST}:{kit.port}{YEAR}",
    }
    rounds = []
    for _start in range(STARTS):
        with kit.nginx():
            for number in range(RUSHES):
                rounds.append({side: served.rush(sides[side]) for side in (reversed(sides) if number % 2 else sides)})
                if rounds[-1]["file"] is None:
                    return {}
    return {side: statistics.median(one[side] / one["file"] for one in rounds) for side in ("rush", "alone")}


def looked_at(url):
    """Transferred kilobytes and page heights; empty if CHROMIUM is not set."""
    from playwright.sync_api import sync_playwright

    program = os.environ.get("CHROMIUM")
    if not program:
        return {}
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program, args=["--no-sandbox"])
        page = browser.new_page(
            viewport={"width": 360, "height": 780}, extra_http_headers={"X-Forwarded-Proto": "https"}
        )
        network = page.context.new_cdp_session(page)
        sizes = []
        network.on("Network.loadingFinished", lambda event: sizes.append(event["encodedDataLength"]))
        network.send("Network.enable")
        page.goto(url, wait_until="networkidle")
        found = {"visit": sum(sizes) / 1000, "height": page.evaluate(HEIGHT)}
        page.goto(url.replace(YEAR, f"/en{YEAR}"), wait_until="networkidle")
        found["english"] = page.evaluate(HEIGHT)
        browser.close()
    return found


def write(table):
    """Replace the table between the markers in RESULTS.md, and describe the machine."""
    begin, end = "<!-- table -->\n", "<!-- end -->"
    before, _mark, rest = RESULTS.read_text(encoding="utf-8").partition(begin)
    machine = f"{os.cpu_count()} cores, {platform.system()} {platform.machine()}, Python {platform.python_version()}"
    RESULTS.write_text(
        f"{before}{begin}\n{table}\n\nMachine: {machine}.\n\n{end}{rest.partition(end)[2]}", encoding="utf-8"
    )


if __name__ == "__main__":
    main()
