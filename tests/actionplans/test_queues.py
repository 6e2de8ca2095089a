"""What waits for the facilitator and the supervisor: each number is the length of the list it leads to."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine

from actionplans.hooks import queues
from actionplans.models import PlanProposal, ProgressEntry
from tests.actionplans import build_plans
from tests.support import build

pytestmark = pytest.mark.django_db
AZAR = "2024-12-20T12:00+03:30"


@pytest.fixture
def plan(facilitator):
    """Five activities on 30 Azar: overdue, overdue but done, silent, returned, fresh."""
    year = build_plans.planning_year()
    plan = build.plan(1, year=year)
    finishes = [dt.date(2024, 6, 1), dt.date(2024, 6, 1), year.end, year.end, year.end]
    rows = [build.activity(plan, weight=Decimal(20), finish=finish) for finish in finishes]
    build_plans.decide(year, (plan, PlanProposal.Act.APPROVE, {}), by=facilitator)
    build_plans.services.approve_year(year=year, by=facilitator)
    build_plans.services.start_year(year=year, by=facilitator)
    build.entry(rows[0], percent=Decimal(90), as_of=dt.date(2024, 12, 1), verified=Decimal(90))
    build.entry(rows[1], percent=Decimal(100), as_of=dt.date(2024, 6, 1))
    build.entry(rows[2], percent=Decimal(10), as_of=dt.date(2024, 10, 21))
    build.entry(rows[3], percent=Decimal(10), as_of=dt.date(2024, 12, 1), returned="سند ندارد")
    build.entry(rows[4], percent=Decimal(10), as_of=dt.date(2024, 10, 22), verified=Decimal(10))
    build.activity(plan, weight=Decimal(1), finish=dt.date(2024, 6, 1))  # a draft row that nobody approved
    return plan


def listed(context):
    """The numbers of the activities on the progress desk or in their list."""
    if "groups" in context:
        [plan] = [row for row in context["table"].rows if row.group == "returned"]
        return sorted(ProgressEntry.objects.get(pk=entry["pk"]).activity.number for entry in plan.returned)
    return [row.number for row in context["cl"].result_list]


def test_each_queue_counts_what_its_list_shows(client, facilitator, plan):
    client.force_login(facilitator)
    with time_machine.travel(AZAR, tick=False):
        items = queues.waiting_items(facilitator)
        lists = [listed(client.get(item.url).context) for item in items[:2]]
        lists.append(listed(client.get(queues.address(queues.ACTIVITIES, plan.year, waits=queues.SILENT)).context))

    assert [item.count for item in items] == [1, 1, 0]  # the plan is listed as returned, not as due
    assert lists == [[4], [1], [3]]


def test_the_supervisor_sees_what_waits_for_a_verdict(supervisor, plan):
    [item] = queues.waiting_items(supervisor)

    assert item.count == 2


def test_others_have_no_queue_here(council_member, administrator, firm_a, plan):
    assert [queues.waiting_items(person) for person in (council_member, administrator, firm_a)] == [[], [], []]


def test_before_a_year_runs_nothing_waits(facilitator, supervisor):
    build_plans.planning_year()

    items = queues.waiting_items(facilitator) + queues.waiting_items(supervisor)

    assert [item.count for item in items] == [0, 0, 0, 0]


def test_the_first_page_of_the_desk_shows_the_queues(client, facilitator, plan):
    client.force_login(facilitator)
    own = queues.waiting_items(facilitator)

    shown = client.get("/admin/").context["waiting"]

    assert [item for item in shown if item in own] == own


@pytest.mark.parametrize("returned_first", [False, True])
def test_return_waits_in_either_order(client, facilitator, plan, returned_first):
    activity, verdicts = plan.activities.get(number=1), ["سند ندارد", None]
    for day, returned in zip((15, 10), verdicts if returned_first else reversed(verdicts), strict=True):
        build.entry(activity, percent=Decimal(95), as_of=dt.date(2024, 12, day), returned=returned)

    with time_machine.travel(AZAR):
        client.force_login(facilitator)
        page = client.get(queues.returned_address(plan.year))
        counted = queues.activities_that_wait(queues.RETURNED, plan.year).count()

    assert (listed(page.context), counted) == ([1, 4], 2)
