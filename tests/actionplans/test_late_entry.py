"""Events of plans and budgets, entered weeks after their day."""

import datetime as dt

import pytest

from actionplans.domain.editing.workspace import Mode, choose_mode
from actionplans.models import Funding, Payment
from persian.jalali import today
from tests.actionplans import build_plans
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)
STOP = build.APPROVAL_DAY + 60 * DAY


@pytest.fixture
def plan(staff):
    return build_plans.running_plan(by=staff)


@pytest.fixture
def funding(plan):
    return build.funding(plan, approved=1_000_000)


def stop_payments(client, funding, day):
    url = f"/en/admin/actionplans/funding/{funding.pk}/end/?step=stop"
    return submit_form(client, url, {"ended_on": day, "why": "Budget cut"})


def pay(client, funding, day):
    url = f"/en/admin/actionplans/funding/{funding.pk}/payments/"
    return submit_form(client, url, {"amount": "500000", "paid_on": day})


def test_payment_up_to_the_stop_is_accepted(staff_client, funding):
    stop_payments(staff_client, funding, STOP).accepted()

    assert "have been stopped" in pay(staff_client, funding, STOP + DAY).text
    pay(staff_client, funding, STOP).accepted()

    assert Payment.objects.get().paid_on == Funding.objects.get().ended_on == STOP


def test_fully_paid_line_has_nothing_stopped(staff_client, funding):
    build.payment(funding, 500_000, paid_on=build.APPROVAL_DAY)
    stop_payments(staff_client, funding, STOP).accepted()

    assert "was stopped" not in pay(staff_client, funding, STOP).accepted().text


def test_impossible_stop_is_refused(staff_client, funding):
    assert "Choose a date from" in stop_payments(staff_client, funding, build.APPROVAL_DAY - DAY).text
    pay(staff_client, funding, STOP).accepted()

    for day in (STOP - DAY, today() + DAY):
        page = stop_payments(staff_client, funding, day)
        assert "Choose a date from" in page.text
        assert "Budget cut" in page.text


def test_ended_year_suggests_no_meeting_date(staff_client, plan):
    url = f"/en/admin/actionplans/actionplan/{plan.pk}/stop/"
    form = staff_client.get(url).context["form"]
    assert form["held_on"].value() is None
    assert form.fields["agenda"].choices[-1][0] == "new"

    submit_form(staff_client, url, {"agenda": "new", "held_on": STOP}).accepted()

    assert plan.proposals.get(act="stop").decision.decided_on == STOP


def test_meeting_before_the_stop_can_amend(plan, staff):
    decision = build.adopted_decision(build.agenda_item(build.meeting(held_on=STOP - 30 * DAY)))
    plan.year.meetings.update(state="confirmed")
    plan.state = "stopped"
    plan.stopped_by = decision
    plan.stopped_on = decision.adopted_on
    assert choose_mode(plan, staff, None) == Mode.DETAILS

    plan.stopped_on = STOP

    assert choose_mode(plan, staff, None) == Mode.AMEND
