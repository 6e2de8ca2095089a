"""“Coming up” and “Recent activity” on the demo, and on ten times the demo.

Run as ``python -m benchmarks.dashboard_lists``, on a database of its own. The larger portal has ten times the firms,
decisions, enrolments and progress reports, and ten copies of most dated rows of the next 30 days and of the past
year's audit entries. Aims: the two cards take at most 0.3 s, and a year of activity at most 1 s.
"""

import datetime as dt
import os
import statistics
import time
from collections.abc import Callable
from typing import Any

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.conf import settings
from django.core.management import call_command
from django.db import connection
from django.db.models import Max, QuerySet
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from accounts.registries.upcoming import list_events, next_days
from actionplans.models import Activity
from benchmarks.aims import report_aim
from benchmarks.bulk_data import analyse
from benchmarks.sweep.data import build_demo, enlarge_demo
from cluster_portal.dashboard.activity_lines import list_lines
from cluster_portal.dashboard.recent import audit_entries
from council.models import ActionItem
from filing.models import StateChange
from market.models import Need
from notices.models import Notice
from persian.jalali import format_day, today
from reach.models import Visit
from trainings.models import Course

TIMES = 10
ROUNDS = 7
YEAR = dt.timedelta(days=365)
AIMS = {"both cards": 0.3, "Coming up": 0.3, "a year of activity": 1}


def main() -> None:
    settings.STAFF_SECOND_FACTOR = False
    call_command("prepare_database", verbosity=0)
    build_demo()
    reader = User.objects.get(email="staff@sample.example")
    measure("demo", reader)
    copy_audit_entries()
    enlarge_demo(TIMES)
    copy_dated_rows()
    for name, seconds in measure("ten times the demo", reader).items():
        report_aim(name, seconds, AIMS[name], " s")


def measure(size: str, reader: User) -> dict[str, float]:
    """The median processor time of each request, through all middleware and without any cache."""
    analyse()
    since = today() - YEAR
    events = len(list_events(reader, next_days()))
    entries = audit_entries().filter(at__gte=timezone.now() - YEAR).count()
    lines = len(list_lines(reader, since))
    print(f"{size}: {events} events; {entries} audit entries of a year in {lines} lines")
    client = Client(headers={"host": "localhost"})
    client.force_login(reader)
    urls = {
        "both cards": reverse("admin:dashboard_cards"),
        "Coming up": reverse("admin:coming_up"),
        "a year of activity": reverse("admin:recent_activity", query={"since": format_day(since, "iso")}),
    }
    found = {}
    for name, url in urls.items():
        with CaptureQueriesContext(connection) as queries:
            time_request(client, url)
        query_count = len(queries)
        found[name] = statistics.median(time_request(client, url) for _round in range(ROUNDS))
        print(f"  {name}: {found[name] * 1000:.0f} ms ({query_count} queries)", flush=True)
    return found


def time_request(client: Client, url: str) -> float:
    started = time.process_time()
    response = client.get(url, secure=True)
    seconds = time.process_time() - started
    if b"calendar-list" not in response.content and b"activity-list" not in response.content:
        raise RuntimeError(f"{url} answered {response.status_code} without a list.")
    return seconds


def copy_audit_entries() -> None:
    """``grow`` logs only four kinds of row, and most of them before the year that the list covers."""
    copy_rows(StateChange.objects.filter(pk__in=audit_entries().filter(at__gte=timezone.now() - YEAR).values("pk")))


def copy_dated_rows() -> None:
    period = next_days()
    copy_rows(ActionItem.objects.filter(due_on__range=period), number=numbers_after(ActionItem))
    copy_rows(Need.objects.filter(deadline__date__range=period), number=numbers_after(Need), setad_number=lambda: "")
    copy_rows(Notice.objects.filter(held_on__range=period))
    copy_rows(Visit.objects.filter(follow_up_on__range=period))
    next_number = numbers_after(Course, "pk")
    copy_rows(Course.objects.filter(starts_on__range=period), slug=lambda: f"copy-{next_number()}")
    next_number = numbers_after(Activity)
    for activity in Activity.objects.filter(finish__range=period):
        versions = list(activity.baseline_rows.all())
        for copy in copy_rows(Activity.objects.filter(pk=activity.pk), number=next_number, continues=lambda: None):
            for version in versions:
                version.pk = None
                version.activity = copy
                version.save(force_insert=True)


def numbers_after(model: Any, column: str = "number") -> Callable[[], int]:
    last = model.objects.aggregate(last=Max(column))["last"]
    return iter(range(last + 1, last + 10_000)).__next__


def copy_rows(rows: QuerySet[Any], **unique: Callable[[], Any]) -> list[Any]:
    """Add copies until there are ``TIMES`` of each. ``unique`` makes the values of the columns that must differ."""
    copies = [row for _copy in range(TIMES - 1) for row in rows.all()]
    for row in copies:
        row.pk = None
        for column, make in unique.items():
            setattr(row, column, make())
    created: list[Any] = rows.model.objects.bulk_create(copies, batch_size=500)
    return created


if __name__ == "__main__":
    main()
