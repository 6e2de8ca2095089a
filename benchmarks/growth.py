"""``python -m benchmarks.growth``: page times on the sample and on a hundred times as much. The aim is at most double.

Two processes take turns, each on its own analysed database. The larger has what ``manage.py grow`` added, with dues and
course fees. A crawl finds one page of each kind, for visitors and for each staff role. Every request is rendered,
through all middleware.
Public pages are also measured right after a verified report, and the home and progress pages after a course is closed.
A database given in DATABASE_URL is reused by the next run.

The variables ROUNDS, MORE_ROUNDS, PEOPLE and ONLY (a regular expression for paths) narrow the run.
Times are processor time, including the database server's if it is local.
"""

import json
import logging
import os
import re
import statistics
import subprocess
import sys
import time
from html import unescape
from pathlib import Path
from urllib.parse import unquote, urlsplit

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.db import connection, reset_queries
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import Resolver404, resolve
from django.utils.http import urlencode

from actionplans.models import Activity, ProgressEntry, Verification
from benchmarks import sides
from benchmarks.aims import report_aim
from benchmarks.payments import add_payments
from ops.loading.growing.trainings import grow_enrolments
from search.indexing import refresh_entries
from trainings.models import Certificate, Course, CourseFeedback, Enrolment, Learner, SessionAttendance

SAMPLE = "samples/khuzestan/reported.toml"
TIMES = {"firms": 6_000, "decisions": 3_600, "enrolments": 30_000, "entries": 24_000}  # a hundred times the sample
ROUNDS = int(os.environ.get("ROUNDS", "7"))
MORE_ROUNDS = int(os.environ.get("MORE_ROUNDS", "31"))
AIM = 2.0
NEAR_AIM = 1.5  # a page above this ratio is measured again and listed
FILES = re.compile(r"\.(?:pdf|csv|xlsx|docx|json|ics|zip|svg|toml|xml|txt|png|webmanifest)$|/(?:logout|files|export)/")
WORDS = ["شبکه", "برنامه", "آموزش", "کارون", "1403/02-01", "نیست"]
SEARCHES = [
    f"{path}?{urlencode({'q': word} | more)}"
    for path, filters in [
        ("/search/", [{}, {"kind": "decision"}, {"kind": "firm"}]),
        ("/council/decisions/", [{}, {"year": 1402}]),
        ("/members/", [{}, {"city": "اهواز"}]),
    ]
    for word in WORDS
    for more in filters
] + ["/trainings/?kind=ict", "/council/decisions/?year=1402", "/members/?size=small"]
ONLY = re.compile(os.environ.get("ONLY", ""))
YEAR = re.compile(r"\b140[123]\b")
PLAN = re.compile(r"/plans/(\d+)/")
NEWS = {"": "warm", "report": "after a report", "course": "after a course"}
OF_YEARS = re.compile(r"/$|/progress/")
PEOPLE = os.environ.get("PEOPLE", "everybody facilitator supervisor staff admin").split()


def main():
    urls = prepare()
    few, many = (Side(url) for url in urls)
    for person in PEOPLE:
        paths = few.ask(person=person, find="/" if person == "everybody" else "/admin/")
        paths = list(filter(ONLY.search, paths + SEARCHES * (person == "everybody")))
        if not paths:
            sys.exit(f"No page of {person} fits ONLY.")
        for news in NEWS if person == "everybody" else [""]:
            asked = filter(OF_YEARS.match, paths) if news == "course" else paths
            rows = [settle(few, many, person=person, path=path, news=news) for path in asked]
            print_summary(f"{connection.vendor}, {person}, {NEWS[news]}", rows)
    for side in (few, many):
        side.process.stdin.close()


def print_summary(title, rows):
    """Print the worst page and those near or over the aim."""
    if not rows:
        return
    sys.stdout.write(f"{title}: {len(rows)} pages, median {statistics.median(row[0] for row in rows):.2f}\n")
    for place, (ratio, small, large, asked, path) in enumerate(sorted(rows, reverse=True)):
        if ratio > NEAR_AIM or place == 0:
            sys.stdout.write(f"  {ratio:6.2f}  {small:7.1f} ms  {large:7.1f} ms  {asked:9} queries  {unquote(path)}\n")
    report_aim("worst page, large ÷ small", max(rows)[0], AIM)


def prepare():
    """Create the small and the large database, and return their URLs."""
    own = os.environ["DATABASE_URL"]
    beside = urlsplit(own)._replace(path="/benchmark_small").geturl()
    small = f"{own}.small" if connection.vendor == "sqlite" else beside
    call_command("prepare_database", verbosity=0)
    if ProgressEntry.objects.count() < TIMES["entries"]:
        call_command("load_cluster", SAMPLE, sample=True, verbosity=0)
        refresh_entries()
        add_payments()
        analyse()
        sides.copy_database()
        call_command("grow", **TIMES)
        add_payments()
        refresh_entries()
    analyse()
    connection.close()
    return small, own


def analyse():
    """Collect the planner's statistics, as a restore does. They can change a query's plan for the worse."""
    with connection.cursor() as cursor:
        cursor.execute("VACUUM ANALYZE" if connection.vendor == "postgresql" else "ANALYZE")


class Side:
    """A subprocess that serves one database, with one JSON line per request and response."""

    def __init__(self, url):
        command = [sys.executable, "-m", "benchmarks.growth", "serve"]
        environment = os.environ | {"DATABASE_URL": url}
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        self.process = subprocess.Popen(command, env=environment, text=True, **pipes)

    def ask(self, **question):
        self.process.stdin.write(json.dumps(question) + "\n")
        self.process.stdin.flush()
        return json.loads(self.process.stdout.readline())


def settle(few, many, **page):
    """Like ``measure``, but a result near the aim is replaced by one from more rounds."""
    row = measure(few, many, ROUNDS, **page)
    return measure(few, many, MORE_ROUNDS, **page) if row[0] > NEAR_AIM else row


def measure(few, many, times, *, news, **page):
    """Return (ratio, small ms, large ms, query counts, path), after one warm-up request on each side."""
    for side in (few, many):
        side.ask(**page)
    rounds = []
    for number in range(times):
        order = (few, many) if number % 2 else (many, few)
        told = {side: side.ask(**page, news=news, round=number + 1) for side in order}
        rounds.append((told[few]["ms"], told[many]["ms"]))
    for side in (few, many) if news else ():
        side.ask(**page, erase=True)  # else the sample would grow too
    small, large = (statistics.median(side) for side in zip(*rounds, strict=True))
    ratio = statistics.median(large / small for small, large in rounds)
    return ratio, small, large, f"{told[few]['queries']}/{told[many]['queries']}", page["path"]


# The subprocess ----------------------------------------------------------------
def serve():
    call_command("prepare_database", verbosity=0, stdout=sys.stderr)
    logging.getLogger("django.request").setLevel(logging.ERROR)  # links lead to pages that a role may not open
    clients = {}
    reports = []
    newest_course = Course.objects.latest("pk").pk
    for line in sys.stdin:
        question = json.loads(line)
        person = question["person"]
        if person not in clients:
            clients[person] = client_of(person)
        if question.get("news") == "report":
            reports.append(report(question["path"], question["round"]))
        if question.get("news") == "course":
            grow_enrolments(1)
        if question.get("erase"):
            Verification.objects.filter(entry__in=reports).erase_sample()
            ProgressEntry.objects.filter(pk__in=reports).erase_sample()
            reports.clear()
            erase_courses(newest_course)
        answer = pages(clients[person], question["find"]) if "find" in question else timed(clients[person], question)
        sys.stdout.write(json.dumps(answer) + "\n")
        sys.stdout.flush()


def report(path, number):
    """Add a verified report to the path's plan (by default plan 1 of 1403), and return its ID."""
    year = (YEAR.findall(path) or [1403])[0]
    plan = (PLAN.findall(path) or [1])[0]
    works = list(Activity.objects.filter(plan__year__year=year, plan__number=plan).select_related("plan__year"))
    work = works[number % len(works)]
    by, judge = get_user_model().objects.order_by("pk")[:2]
    entry = ProgressEntry.objects.create(activity=work, as_of=work.plan.year.end, percent=50, recorded_by=by)
    Verification.objects.create(entry=entry, verdict=Verification.Verdict.VERIFIED, percent=50, by=judge)
    return entry.pk


def erase_courses(newest):
    """Delete the courses with a higher ID than ``newest``, and their learners."""
    courses = Course.objects.filter(pk__gt=newest)
    places = Enrolment.objects.filter(course__in=courses)
    people = list(places.values_list("learner", flat=True))
    for model in (CourseFeedback, Certificate, SessionAttendance):
        model.objects.filter(enrolment__in=places).delete()
    for rows in (places, courses, Learner.objects.filter(pk__in=people)):
        rows.delete()


def client_of(person):
    client = Client(SERVER_NAME="localhost", raise_request_exception=False)
    if person != "everybody":
        client.force_login(get_user_model().objects.get(email__startswith=f"{person}@", is_sample=True))
    return client


def processor_time():
    if connection.vendor == "sqlite":
        return time.process_time()
    server = Path(f"/proc/{connection.connection.info.backend_pid}/schedstat")
    return time.process_time() + int(server.read_text().split()[0]) / 1e9 if server.exists() else time.perf_counter()


def timed(client, question):
    reset_queries()  # a full query log would make the count zero
    with CaptureQueriesContext(connection) as captured:
        begun = processor_time()
        client.get(question["path"])
        taken = (processor_time() - begun) * 1000
    slow = float(os.environ.get("SLOW", "0"))
    for query in captured.captured_queries if slow else ():
        if float(query["time"]) * 1000 > slow:
            sys.stderr.write(f"SLOW {query['time']} {question['path']}: {query['sql'][:1500]}\n")
    return {"ms": taken, "queries": len(captured)}


def pages(client, start):
    """Crawl from ``start`` and return one URL per view, without downloads."""
    known = set()
    waiting = [start]
    found = []
    while waiting:
        path = waiting.pop(0)
        response = client.get(path)
        if response.status_code in (301, 302) and path == start:
            waiting.append(response.headers["Location"])
        if response.status_code != 200 or not re.search("html|atom", response.headers["Content-Type"]):
            continue
        found.append(path)
        for link in map(unescape, re.findall(r'href="(/[^"#]*)', response.content.decode())):
            kind = kind_of(link)
            if kind and kind not in known:
                known.add(kind)
                waiting.append(link)
    return found


def kind_of(link):
    path = link.partition("?")[0]
    if FILES.search(path) or path.startswith(("/en/", "/static/")):
        return None
    try:
        return resolve(path).view_name
    except Resolver404:
        return None


if __name__ == "__main__":
    serve() if sys.argv[1:] == ["serve"] else main()
