"""“Send and go to plan …” leads to a plan that needs a report."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine

from actionplans.models import ActionPlan
from tests.actionplans.build_desk import approved_plan, plan_url
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
DAY = "?as_of=1403-06-31"


@pytest.fixture
def activities(client, facilitator):
    """The only activity of each of three plans."""
    with time_machine.travel("2024-10-01T10:00+03:30"):
        client.force_login(facilitator)
        found = [approved_plan()[1][0] for _plan in range(3)]
        ActionPlan.objects.update(state=ActionPlan.State.RUNNING)
        yield found


def url(activity):
    return plan_url(activity.plan, "en") + DAY


def send(client, activity, button):
    return submit_form(client, url(activity), {f"a{activity.pk}-percent": "50"}, button=button)


def test_reported_plan_is_skipped(client, activities):
    first, second, third = activities
    build.entry(second)
    assert send(client, first, "Send and go to plan 3").url == url(third)


def test_completed_plan_is_skipped(client, activities):
    first, second, third = activities
    build.entry(second, Decimal(100), as_of=dt.date(2024, 7, 1), verified=Decimal(100))
    assert send(client, first, "Send and go to plan 3").url == url(third)


def test_returned_plan_comes_in_turn(client, activities):
    first, second, third = activities
    build.entry(third, returned="Too high")
    assert send(client, first, "Send and go to plan 2").url == url(second)
    assert send(client, second, "Send and go to plan 3").url == url(third)


def test_later_plan_comes_first(client, activities):
    assert send(client, activities[1], "Send and go to plan 3").url == url(activities[2])


def test_last_plan_leads_to_an_earlier(client, activities):
    assert send(client, activities[2], "Send and go to plan 1").url == url(activities[0])


def test_only_send_when_nothing_is_due(client, activities):
    first, *others = activities
    for activity in others:
        build.entry(activity)
    assert "Send and go" not in client.get(url(first)).text


def test_stays_if_reported_meanwhile(client, activities):
    first, *others = activities
    form = send(client, first, "Send").form("as_of")
    for activity in others:
        build.entry(activity)
    assert form.submit({"act": "next"}).url == url(first)
