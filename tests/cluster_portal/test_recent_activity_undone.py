"""“Recent activity” tells a step once, and only while it holds."""

import datetime as dt

import pytest

from actionplans import services as plans
from actionplans.services.returns import withdraw_report
from council import services as council
from council.models import Meeting
from council.services.revoking import revoke_decision
from council.services.taking_back import take_back_step
from dues import services as dues
from members.services.corrections import undo_admission
from members.services.review import approve_firm
from notices.models import Notice
from notices.services import send_notice
from tests.actionplans import build_money, build_plans
from tests.council import build_council
from tests.handover import build_handover
from tests.ideas import build_ideas
from tests.market import build_needs
from tests.members import build_firms, build_review
from tests.notices import build_notices
from tests.support import build, paper
from tests.support.activity_steps import DAY, log, make_colleague, pay_dues, report, running_activity
from tests.support.dashboard_lists import (
    in_days,
    recent,
)
from tests.trainings import build_trainings
from trainings.services.places import enrol, withdraw

pytestmark = pytest.mark.django_db


@pytest.fixture
def colleague():
    return make_colleague()


@pytest.fixture
def activity(colleague):
    return running_activity(colleague)


def test_decision_keeps_one_line(facilitator, colleague):
    decision = council.adopt_decision(decision=build_council.ready(), by=colleague)
    adopted = recent(facilitator)

    revoke_decision(decision=decision, why="Wrong item", by=colleague)

    assert adopted == [("Decision adopted", None)]
    assert recent(facilitator) == [("Decision revoked", None)]


def test_own_revocation_hides_adoption(facilitator, colleague):
    decision = council.adopt_decision(decision=build_council.ready(), by=colleague)

    revoke_decision(decision=decision, why="Wrong item", by=facilitator)

    assert recent(facilitator) == []


def test_paper_decision_is_not_new(supervisor, colleague):
    year = build_plans.planning_year()
    paper.drafts(year, 100, by=colleague)

    paper.approve_on_paper(year, colleague)

    assert recent(supervisor) == [("Earlier decision entered", None)]


def test_meeting_keeps_one_line(facilitator, colleague):
    meeting = build.meeting(state=Meeting.State.PUBLISHED)
    for old, new in [("draft", "called"), ("called", "held"), ("held", "confirmed"), ("confirmed", "published")]:
        log(meeting, new, old=old, by=colleague)

    assert recent(facilitator) == [("Minutes published", None)]


def test_undone_cancellation_is_not_told(facilitator, colleague):
    meeting = build.meeting(state=Meeting.State.DRAFT)
    council.move_meeting(meeting=meeting, state=Meeting.State.CANCELLED, why="Snow", by=colleague)
    cancelled = recent(facilitator)

    take_back_step(meeting=meeting, why="Wrong meeting", by=colleague)

    assert cancelled == [("Meeting cancelled", None)]
    assert recent(facilitator) == []


def test_corrections_are_not_news(facilitator, colleague):
    log(build_firms.firm(), "active", old="active", by=colleague)
    log(build.meeting(state=Meeting.State.PUBLISHED), "published", old="published", by=colleague)
    log(build_ideas.idea(), "submitted", old="screened", by=colleague)

    assert recent(facilitator) == []


def test_withdrawn_report_is_not_counted(supervisor, colleague, activity):
    report(activity, colleague, DAY - dt.timedelta(days=31))
    withdraw_report(row=report(activity, colleague), reason="Wrong activity", by=colleague)

    assert recent(supervisor) == [("Progress reports recorded", 1)]


def test_changed_verdict_counts_once(supervisor, colleague, activity):
    entry = report(activity, colleague)
    plans.verify_entry(entry=entry, by=supervisor)

    plans.return_entry(entry=entry, reason="No evidence", by=supervisor)

    assert recent(colleague) == [("Progress reports returned", 1)]


def test_reversed_payment_is_not_paid(facilitator, colleague):
    funding = build_money.approved_funding()
    payments = [plans.record_payment(funding=funding, amount=sum_, paid_on=DAY, by=colleague) for sum_ in (10, 20)]
    fee = pay_dues(colleague)

    plans.reverse_payment(payment=payments[1], reason="Typo", by=colleague)
    dues.reverse_payment(payment=fee, reason="Typo", by=colleague)

    assert recent(facilitator) == [("Payments recorded", 1), ("Payments reversed", 1)]


def test_undone_admission_is_not_told(facilitator, colleague):
    firm = build_review.application()
    approve_firm(firm=firm, seen=firm.row_version, checklist=build_review.ALL_RIGHT, by=colleague)
    admitted = recent(facilitator)

    undo_admission(firm=firm, reason="Wrong firm", by=colleague)

    assert admitted == [("Members admitted or reinstated", 1)]
    assert recent(facilitator) == []


def test_withdrawn_enrolment_is_not_counted(facilitator):
    course = build_trainings.course()
    enrol(course=course, learner=build_trainings.learner(), door="public")
    enrol(course=course, learner=build_trainings.learner(), door="public")

    withdraw(enrolment=course.enrolments.latest("number"))

    assert recent(facilitator) == [("Enrolments", 1)]


def test_undone_import_is_not_a_return(supervisor, colleague, activity):
    entry = report(activity, colleague)
    build.verification(entry, "returned", by=colleague, is_undo=True, reason="The import was undone")
    log(entry, "returned", old="recorded", by=colleague)

    assert recent(supervisor) == []


def meeting(state):
    return build.meeting(state=state)


def firm(state):
    return build_firms.firm(state=state, **({"left_on": in_days(0)} if state == "left" else {}))


def course(state):
    return build_trainings.course(state, cancelled_because="No teacher" if state == "cancelled" else "")


def action_item(state):
    return build.action_item(state=state, closed_on=in_days(0) if state == "done" else None)


@pytest.mark.parametrize(
    ("make", "old", "new", "title"),
    [
        (meeting, "draft", "called", "Meeting called"),
        (meeting, "called", "held", "Meeting held"),
        (action_item, "open", "done", "Action items done"),
        (firm, "active", "left", "Members who left"),
        (course, "draft", "open", "Courses announced"),
        (course, "running", "closed", "Courses ended"),
        (course, "open", "cancelled", "Courses cancelled"),
        (build_needs.need, "draft", "open", "Requests and tenders opened"),
        (build_needs.need, "open", "closed", "Requests and tenders closed"),
        (build_needs.need, "closed", "decided", "Outcomes of requests and tenders"),
        (build_handover.duty, "shadowing", "transferred", "Tasks handed over to the network"),
        (build_handover.duty, "transferred", "accepted", "Tasks accepted by the network"),
    ],
)
def test_step_is_told_while_it_holds(facilitator, colleague, make, old, new, title):
    log(make(old), new, old=old, by=colleague)
    taken_back = recent(facilitator)

    log(make(new), new, old=old, by=colleague)

    assert taken_back == []
    assert [line[0] for line in recent(facilitator)] == [title]


def test_past_gathering_is_no_message(facilitator, colleague):
    of_earlier_release = build_notices.notice(colleague, day=-3, is_retrospective=True)
    log(of_earlier_release, "sent", by=colleague)
    send_notice(notice=Notice(title="بازدید", text="بازدید از نمایشگاه", held_on=in_days(-2)), by=colleague)
    cancelled = build_notices.notice(colleague, day=3)
    Notice.objects.filter(pk=cancelled.pk).update(state=Notice.State.CANCELLED, why="Snow")

    assert recent(facilitator) == [("Past gatherings recorded", 2)]
