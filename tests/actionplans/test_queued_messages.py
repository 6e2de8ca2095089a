"""A queued message about plans is dropped when its cause is gone or its recipient has left."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine

from actionplans import services
from actionplans.models import ActionPlan
from actionplans.notifications import visits
from actionplans.notifications.letters import ask_for_reports
from council.models import Seat
from post.delivery import deliver_due
from post.models import Message
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def agent(plan):
    """Somebody who speaks for the plan's lead institution, in the last days of Mehr 1403."""
    person, lead = build.user(), build.institution()
    ActionPlan.objects.update(lead=lead)
    build.seat(user=person, institution=lead)
    with time_machine.travel("2024-10-18T12:00+03:30", tick=False):
        yield person


def report(plan, by):
    return services.send_lead_report(activity=plan.activities.get(), text="انجام شد", percent=Decimal(10), by=by)


def end_seat():
    Seat.objects.update(valid_to=dt.date(2024, 10, 17))


def states_after(case, changes):
    """What becomes of the queued message after each change."""
    found = []
    for change in changes:
        with case():
            change()
            deliver_due()
            found.append(Message.objects.get().state)
    return found


def test_the_monthly_request(case, plan, agent):
    ask_for_reports()

    assert states_after(case, [lambda: None, end_seat, lambda: report(plan, agent)]) == ["sent", "dropped", "dropped"]


def test_the_reply_to_a_report(case, plan, agent, facilitator):
    services.pass_over(report=report(plan, agent), answer="سند ندارد", by=facilitator)

    assert states_after(case, [lambda: None, end_seat]) == ["sent", "dropped"]


def test_the_reminder_of_a_visit(case, plan, agent, supervisor):
    visits.remind_of_visits()
    changes = [lambda: None, supervisor.groups.clear, lambda: build.visit([plan], visited_on=dt.date(2024, 10, 18))]

    assert states_after(case, changes) == ["sent", "dropped", "dropped"]
