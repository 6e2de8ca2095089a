"""The pages of a ballot, of a corrected date and of the records to review, in a real browser."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from council import services
from council.domain.signing import token_of
from council.models import Ballot, BallotPaper, ProgramYear, Seat
from persian.jalali import format_day, today
from tests.council import voting_by_mail
from tests.council.build_council import held_meeting, proposal
from tests.support import build

pytestmark = pytest.mark.release


@pytest.fixture
def seats(db):
    seats = voting_by_mail.members()
    ProgramYear.objects.update(end=today() + dt.timedelta(days=30))
    return seats


def test_the_pages_of_a_ballot_are_accessible(look_over, seats, staff):
    decision = voting_by_mail.proposal()
    services.send_ballot(decision=decision, last_day=today() + dt.timedelta(days=7), by=None)
    Seat.objects.filter(pk=seats[2].pk).update(valid_to=today() - dt.timedelta(days=1))
    Ballot.objects.update(subject=None)

    look_over(reverse("council:ballot_answer", args=[token_of(BallotPaper.objects.first())]), public=True)
    look_over(voting_by_mail.page(decision), reverse("admin:data_review"), user=staff)


def test_member_dashboard_is_accessible(look_over, seats):
    seat, week = seats[0], dt.timedelta(days=7)
    services.send_ballot(decision=voting_by_mail.proposal(), last_day=today() + week, by=None)
    activity = build.activity()
    build.approve(activity.plan)
    build.entry(activity, verified=40)
    ProgramYear.objects.update(state="running", approved_on=build.APPROVAL_DAY)
    build.action_item(held_meeting(seats), seat=seat, due_on=today() - week)
    for weeks, answer in enumerate(["apology", "coming", ""]):
        item = build.agenda_item(build.meeting(state="called", held_on=today() + (3 - weeks) * week, place="Hall"))
        item.meeting.invitations.create(
            seat=seat, person=seat.person, answer=answer, answered_at=timezone.now() if answer else None
        )
    services.write_comment(agenda_item=item, seat=seat, text="Agreed.", by=seat.user)
    payload = {"activities": [{"number": activity.number, "weight": "100", "finish": "2025-01-31"}]}
    build.decision(item).plan_proposals.create(plan=activity.plan, act="amend", payload=payload)

    def unfold(page):
        page.evaluate("document.querySelectorAll('main details').forEach(fold => fold.open = true)")

    look_over("/council/desk/", user=seat.user, public=True, prepare=unfold)
    look_over("/council/desk/record/", user=seat.user, public=True)


def test_the_preview_of_a_corrected_date_is_accessible(look_over, seats, staff):
    build.rule()
    meeting = held_meeting(seats)
    services.adopt_decision(decision=proposal(meeting), by=None)

    def preview(page):
        page.locator("[name=held_on]").fill(format_day(meeting.held_on + dt.timedelta(days=1)))
        page.locator("[name=reason]").fill("روز نادرست بود")
        page.locator("#content-main button.primary").click()
        page.wait_for_selector("button[name=confirm]")

    look_over(reverse("admin:council_meeting_date", args=[meeting.pk]), user=staff, prepare=preview)
