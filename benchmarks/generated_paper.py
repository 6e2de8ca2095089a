"""A proposal's generated paper of nine plans and of ninety: the first download, a cached one, and closing the proposal.

Each plan has five activities, three indicators and two funders. Run as ``python -m benchmarks.generated_paper``, on a
database of its own. Aims: nine plans take under two seconds, ninety at most ten times as long, and a cached download
under a tenth of a second.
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

from django.conf import settings
from django.core.management import call_command
from django.test import Client
from django.urls import reverse

from actionplans.models import Activity
from actionplans.services import propose_plans
from benchmarks.aims import report_aim
from council.models import Decision, MeetingFile
from council.services import settle_decision
from council.services.generated_papers import attach_generated
from editions.hooks.plan_document import PROPOSED_PLANS
from tests.support import build

SECONDS = 2
CACHED_SECONDS = 0.1
GROWTH = 10


def main() -> None:
    call_command("prepare_database", verbosity=0)
    settings.CACHE_PAGES = True
    build.cluster()
    user = build.user(is_staff=True, is_superuser=True)
    client = Client(SERVER_NAME="localhost")
    client.force_login(user)
    for year, count in ((1402, 9), (1403, 90)):
        proposal = propose(year, count)
        (paper,) = attach_generated(item=proposal.agenda_item, source=PROPOSED_PLANS, by=user)
        limit = SECONDS if count == 9 else SECONDS * GROWTH
        download(client, paper)  # loads the URLs and views, as a running server has
        retitle("ویرایش اول")
        report_aim(f"first download, {count} plans", measure(partial(download, client, paper)), limit, " s")
        report_aim(f"cached download, {count} plans", measure(partial(download, client, paper)), CACHED_SECONDS, " s")
        retitle("ویرایش دوم")
        defer = partial(settle_decision, decision=proposal, state=Decision.State.DEFERRED, by=user)
        report_aim(f"closing, {count} plans", measure(defer), limit, " s")
        if MeetingFile.objects.pending().exists():
            raise SystemExit("The paper was not stored.")


def propose(number: int, count: int) -> Decision:
    year = build.year(number, state="planning")
    proposal: Decision = build.decision(build.agenda_item(build.meeting(year=year, held_on=year.start)))
    plans = [build.plan(year=year, weight=Decimal(1)) for _plan in range(count)]
    for plan in plans:
        for step in range(1, 6):
            build.activity(plan, weight=Decimal(20), finish=year.start + dt.timedelta(days=50 * step + plan.number))
        for step in range(3):
            build.indicator(plan, target=plan.number + step)
        for funder in ("parks", "guild"):
            build.funding(plan, pledged=plan.number * 10**9, institution=build.institution(funder), decision=proposal)
    propose_plans(decision=proposal, plans=plans, by=None)
    return proposal


def retitle(words: str) -> None:
    """Change the text on every page."""
    for activity in Activity.objects.all():
        Activity.objects.filter(pk=activity.pk).update(title=f"{words}، گام {activity.pk}")


def download(client: Client, paper: MeetingFile) -> None:
    response = client.get(reverse("filing:file", args=[paper.file_id]), secure=True)
    if not response.getvalue().startswith(b"%PDF"):
        raise SystemExit(f"The download answered {response.status_code}.")


def measure(act: Callable[[], object]) -> float:
    """Seconds of processor time."""
    started = time.process_time()
    act()
    return time.process_time() - started


if __name__ == "__main__":
    main()
