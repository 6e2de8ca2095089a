"""A proposal of nine plans and of ninety, each with five activities, three indicators and two funders.

Run as ``python -m benchmarks.proposal``, on a database of its own. Aim: ninety take at most ten times as long as nine.
"""

import datetime as dt
import os
import time
from collections.abc import Callable
from decimal import Decimal
from functools import partial

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"

import django

django.setup()

from django.core.management import call_command
from django.test import Client
from django.urls import reverse

from actionplans.services.proposals import propose_budgets, propose_plans
from benchmarks.aims import report_aim
from council import services
from council.documents.paper import invitations_pdf
from council.domain.calling.guests import guests_of
from council.domain.calling.links import answer_token
from council.models import Decision, Meeting, ProgramYear
from persian.jalali import today
from tests.support import build

GROWTH = 10
RUNS = 5
MEMBERS = 13


def main() -> None:
    call_command("prepare_database", verbosity=0)
    year = build.year(state=ProgramYear.State.PLANNING)
    for member in range(MEMBERS):
        build.seat(institution=build.institution(f"funder-{member}"), email=f"member{member}@example.org")
    day = today() + dt.timedelta(days=7)
    meeting = build.meeting(year=year, state="draft", held_on=day, starts_at=dt.time(10), place="سالن")
    decision = build.decision(build.agenda_item(meeting))
    add_plans(decision, year, 9)
    services.move_meeting(meeting=meeting, state=Meeting.State.CALLED, by=None)
    nine = measure_all(meeting)
    add_plans(decision, year, 81)
    services.call_again(meeting=meeting, by=None)
    for name, ninety in measure_all(meeting).items():
        print(f"{name}, nine plans: {nine[name]:.0f} ms")
        report_aim(f"{name}, ninety plans", ninety, round(nine[name] * GROWTH), " ms")


def add_plans(decision: Decision, year: ProgramYear, count: int) -> None:
    plans = [build.plan(year=year, weight=Decimal(1), lead=build.institution("funder-0")) for _plan in range(count)]
    for plan in plans:
        for step in range(1, 6):
            build.activity(plan, weight=Decimal(20), finish=year.start + dt.timedelta(days=50 * step + plan.number))
        for step in range(3):
            build.indicator(plan, target=plan.number + step)
        for funder in (plan.number, plan.number + 1):
            build.funding(
                plan, pledged=plan.number * 10**9, institution=build.institution(f"funder-{funder % MEMBERS}")
            )
    propose_plans(decision=decision, plans=plans, by=None)
    propose_budgets(decision=decision, plans=plans, by=None)


def measure_all(meeting: Meeting) -> dict[str, float]:
    link = reverse("council:answer", args=[answer_token(meeting, guests_of(meeting)[0])])
    clerk = Client(SERVER_NAME="localhost")
    clerk.force_login(build.user(is_staff=True, is_superuser=True))
    return {
        "the link's page": measure(partial(open_page, Client(SERVER_NAME="localhost"), link)),
        "the editor": measure(partial(open_page, clerk, reverse("admin:council_meeting_board", args=[meeting.pk]))),
        f"{MEMBERS} printed invitations": measure(partial(print_invitations, meeting.pk), runs=1),
    }


def open_page(client: Client, url: str) -> None:
    if 'class="proposed-plans"' not in client.get(url).text:
        raise RuntimeError(url)


def print_invitations(pk: int) -> None:
    meeting = Meeting.objects.get(pk=pk)
    invitations_pdf(meeting, guests_of(meeting))


def measure(work: Callable[[], None], runs: int = RUNS) -> float:
    """The least processor time, in milliseconds."""
    times = []
    for _run in range(runs):
        started = time.process_time()
        work()
        times.append(time.process_time() - started)
    return min(times) * 1000


if __name__ == "__main__":
    main()
