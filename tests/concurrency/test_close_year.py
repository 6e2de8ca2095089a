"""A year that is closed while somebody reports or verifies: whoever comes second knows what the first one did.

The second begins when the first has done its work and not committed yet. SQLite has one writer at a time: there is no
such moment.
"""

import datetime as dt
import time
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError

from actionplans import services
from actionplans.models import ActionPlan, ProgressEntry
from actionplans.services import closing, progress, verification
from tests.actionplans import build_plans
from tests.concurrency.gate import Gate
from tests.concurrency.test_publish_editions import is_somebody_waiting
from tests.support import build

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def plan(groups, person_in):
    return build_plans.running_plan(by=person_in("facilitator"))


def while_closing(plan, work, monkeypatch):
    """What ``work()`` came to when it began while the year was being closed; "" when it was not refused."""
    states = closing.closed_states
    with Gate() as gate:
        monkeypatch.setattr(closing, "closed_states", gate.after(states))
        first = gate.begin(lambda: services.close_year(year=plan.year, by=None))
        gate.hold(1)
        monkeypatch.setattr(closing, "closed_states", states)  # whoever comes second does not stop there
        second = gate.begin(lambda: outcome(work))
        while not (second.done() or is_somebody_waiting()):
            time.sleep(0.02)
        gate.let_through()
        first.result()
        return second.result()


def outcome(work):
    try:
        work()
    except ValidationError as refusal:
        return refusal.messages[0]
    return ""


def report(plan, by):
    return lambda: services.record_entry(
        activity=plan.activities.get(), as_of=dt.date(2024, 9, 21), percent=Decimal(5), by=by
    )


def test_who_reports_while_the_year_is_closed_is_told_so(plan, monkeypatch):
    told = while_closing(plan, report(plan, build.user()), monkeypatch)

    assert told.startswith("ثبت پیشرفت فقط برای سال در حال اجرا")
    assert not ProgressEntry.objects.exists()


@pytest.mark.postgresql
def test_without_the_held_year_a_report_slips_into_the_closed_year(plan, monkeypatch):
    """The negative control: nobody who closed the year has read this report."""
    monkeypatch.setattr(progress, "hold_year", lambda pk: None)

    told = while_closing(plan, report(plan, build.user()), monkeypatch)

    assert (told, ProgressEntry.objects.count()) == ("", 1)


def verify(plan):
    entry = build.entry(plan.activities.get(), Decimal(100))
    return lambda: services.verify_entry(entry=entry, by=build.user())


def test_a_verdict_that_is_given_while_the_year_is_closed_completes_the_plan(plan, monkeypatch):
    assert while_closing(plan, verify(plan), monkeypatch) == ""
    assert ActionPlan.objects.get(pk=plan.pk).state == "completed"


@pytest.mark.postgresql
def test_without_the_held_year_the_plan_stays_closed_though_all_of_it_is_verified(plan, monkeypatch):
    """The negative control."""
    monkeypatch.setattr(verification, "hold_year", lambda pk: None)

    while_closing(plan, verify(plan), monkeypatch)

    assert ActionPlan.objects.get(pk=plan.pk).state == "closed"
