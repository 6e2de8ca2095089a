"""Plans and pledges that are locked, stranded or about to stop, in a real browser."""

import datetime as dt

import pytest

from actionplans import services
from actionplans.models import ActionPlan
from council.models import Cluster, Meeting
from persian.jalali import today
from tests.actionplans import build_plans
from tests.actionplans.build_ballots import by_mail, send
from tests.support import build

pytestmark = pytest.mark.release


def test_their_pages_are_accessible(look_over, person_in):
    staff = person_in("staff")
    running = build_plans.running_plan(by=staff)
    ActionPlan.objects.update(state="stopped", stopped_by=running.approved_by, stopped_on=today() + dt.timedelta(30))
    year = build_plans.planning_year(1404)
    Cluster.objects.update(years=4)
    stranded, locked = (build_plans.draft(year, "50") for _one in range(2))
    pledge, cancelled, ballot = build.funding(stranded), build_plans.proposed_decision(running.year), by_mail()
    services.propose_plans(decision=cancelled, plans=[stranded], by=staff)
    services.propose_funding(funding=pledge, decision=cancelled, by=staff)
    services.propose_plans(decision=ballot, plans=[locked], by=staff)
    Meeting.objects.filter(pk=cancelled.agenda_item.meeting_id).update(state=Meeting.State.CANCELLED)
    send(ballot, staff)
    pages = [f"actionplan/{stranded.pk}/change/", f"funding/{pledge.pk}/change/", "actionplan/year/1404/"]

    look_over("/progress/1403/plans/1/", *(f"/admin/actionplans/{page}" for page in pages), user=staff, height=3000)
