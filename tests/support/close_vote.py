"""Three of five members attend, and adopt two plans by 2 to 1."""

from council import services
from council.models import Meeting, Seat
from tests.council.build_proposals import hold, meeting_in, proposal_at
from tests.support import build
from tests.support.forms import submit_form

MEMBERS = ("Sara Ahmadi", "Reza Karimi", "Mina Jafari", "Omid Tehrani", "Leila Moradi")
MINUTES = "/council/meetings/1403-01/"
DECISION = "/council/decisions/1403-01-01/"


def hold_meeting(present=3):
    build.rule(quorum_numerator=1, quorum_denominator=2)
    for name in MEMBERS:
        build.seat(name)
    return hold(meeting_in(), present=present)


def adopt_plans(meeting, by, **fields):
    return services.adopt_decision(decision=proposal_at(meeting, by, votes_for=2, votes_against=1, **fields), by=by)


def find_seat(name):
    return Seat.objects.get(person__contains=name)


def seat_url(seat, page="change"):
    return f"/en/admin/council/seat/{seat.pk}/{page}/"


def meeting_url(page="board"):
    return f"/en/admin/council/meeting/{Meeting.objects.get(number=1).pk}/{page}/"


def mark(client, name, status):
    return submit_form(client, meeting_url(), {f"seat-{find_seat(name).pk}": status})


def finalise(client):
    return submit_form(client, meeting_url(), button="Finalise the minutes")


def report_progress(decision, **fields):
    return build.entry(decision.plan_proposals.earliest("pk").plan.activities.earliest("pk"), **fields)
