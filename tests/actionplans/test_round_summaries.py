"""What the progress table and the verification page say about incomplete and late reports."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine

from actionplans.models import MonthLock
from tests.actionplans.build_desk import approved_plan, confirm, waiting
from tests.support import build

pytestmark = pytest.mark.django_db
LIST = "/en/admin/actionplans/progress/?year=1403&as_of=1403-06-31"
QUEUE = "/en/admin/actionplans/verify/?year=1403"
NIGHT = dt.datetime(2024, 9, 22, 22, tzinfo=dt.UTC)  # 23 September in Tehran
AUGUST = dt.date(2024, 8, 1)


def notes(page):
    return [(row.group, row.note) for row in page.context["table"].rows]


def test_rows_give_short_dates(desk):
    sent, done = (approved_plan()[1][0] for _plan in range(2))
    waiting(sent)
    waiting(done, verified=Decimal(50))
    page = desk.get(LIST)
    assert notes(page) == [("waiting", ""), ("done", "")]
    assert "21 Sep, awaiting verification" in " ".join(page.text.split())
    assert "21 September" not in page.text


def test_closing_a_month_reports_no_plan(desk, staff):
    plan, activities = approved_plan("50", "50")
    waiting(activities[0], verified=Decimal(50))
    build.entry(approved_plan()[1][0], as_of=AUGUST)
    MonthLock.objects.create(year=plan.year, month=6, by=staff)
    page = desk.get(LIST)
    assert "<b>0 of 2</b>" in page.text
    assert notes(page)[0] == ("idle", "Not reported; the month is closed")


def test_backdated_report_is_not_the_newer_one(supervisor_client):
    _plan, (activity,) = approved_plan()
    waiting(activity)
    earlier = build.entry(activity, Decimal(40), as_of=AUGUST)
    items = supervisor_client.get(QUEUE).context["items"]
    assert [item.row for item in items if item.is_superseded] == [earlier]


def test_visit_stays_chosen_while_its_reports_wait(supervisor_client):
    plan, activities = approved_plan("50", "50")
    first, second = map(waiting, activities)
    waiting(approved_plan()[1][0])
    visit = build.visit([plan]).pk
    assert confirm(supervisor_client, (f"e{first.pk}", "v"), visit=visit).url.endswith(f"&visit={visit}")
    assert confirm(supervisor_client, (f"e{second.pk}", "v"), visit=visit).url.endswith("?year=1403")


def test_longest_wait_is_not_claimed_for_other_years(supervisor_client):
    with time_machine.travel(NIGHT):
        waiting(approved_plan()[1][0])
    assert "the oldest has waited" in supervisor_client.get(QUEUE).text
    build.entry(approved_plan(year=build.year(1404))[1][0], as_of=dt.date(2025, 6, 1))
    assert "the oldest has waited" not in supervisor_client.get(QUEUE).text
