"""Steps around the end of a programme that runs from 1401 to 1403."""

import datetime as dt

from actionplans.services import propose_plans
from council.models import Cluster, CouncilRule, Meeting, Seat
from council.services import add_meeting, adopt_decision
from handover.services import propose_closing
from persian.jalali import to_gregorian, today
from tests.council.build_council import proposal
from tests.support import build
from tests.support.forms import submit_form


def morning(year, month, day):
    return dt.datetime.combine(to_gregorian(year, month, day), dt.time(6), dt.UTC)


def proposal_today():
    """A proposal at a new meeting that has its quorum."""
    if not CouncilRule.objects.exists():
        build.rule()
        build.seat(role="chair")
    meeting = add_meeting(held_on=today())
    meeting.state = Meeting.State.HELD
    meeting.save()
    for seat in Seat.objects.all():
        build.attendance(meeting, seat)
    return proposal(meeting)


def sign_off(by):
    decision = proposal_today()
    propose_closing(decision=decision, exception="No criteria were set.", by=by)
    return adopt_decision(decision=decision, by=by)


def propose_plan(by):
    """Propose a new plan of the current year, and return the proposal."""
    decision = proposal_today()
    plan = build.plan(year=decision.agenda_item.meeting.year)
    propose_plans(decision=decision, plans=[plan], by=by)
    return decision


def approve_plan(by):
    return adopt_decision(decision=propose_plan(by), by=by)


def profile_url():
    return f"/en/admin/council/cluster/{Cluster.objects.get().pk}/change/"


def save_profile(client, **values):
    return submit_form(client, profile_url(), values)
