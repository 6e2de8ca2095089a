"""“Coming up”: each kind of date, what is left out, and who sees it."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine
from django.utils import timezone

from actionplans.models import ActionPlan
from council.models import Agreement, Ballot, Cluster, Decision, Meeting, ProgramYear, Seat
from council.services.modules import switch_modules
from market.models import Need
from members.models import ReturnRound
from notices.models import Notice
from persian.jalali import to_gregorian
from tests.actionplans import build_ballots
from tests.handover import build_handover
from tests.market import build_needs
from tests.members import build_firms
from tests.notices import build_notices
from tests.reach import build_reach
from tests.support import build
from tests.support.dashboard_lists import (
    CARDS,
    COMING_UP,
    clerk_with,
    coming_kinds,
    coming_up,
    events_in,
    in_days,
    list_links,
    signed_in,
)
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db
COUNCIL_KINDS = [
    "Council meeting",
    "Activity due",
    "Action item due",
    "Voting ends",
    "Handover task due",
    "Term ends",
    "Agreement ends",
]
ALL_KINDS = [
    *COUNCIL_KINDS,
    "Request closes",
    "Tender closes",
    "Course starts",
    "Gathering",
    "Follow-up due",
    "Survey deadline",
    "Monthly progress reports",
]


@pytest.fixture(autouse=True)
def clock():
    """Noon on 10 Esfand 1403, twenty days before the year's last."""
    noon = timezone.make_aware(dt.datetime.combine(to_gregorian(1403, 12, 10), dt.time(12)))
    with time_machine.travel(noon.astimezone(dt.UTC), tick=False) as clock:
        yield clock


def approved_activity(state=ActionPlan.State.RUNNING, **fields):
    activity = build.activity(title="Fair", **fields)
    build.approve(activity.plan, has_dates=activity.has_dates)
    ActionPlan.objects.filter(pk=activity.plan_id).update(state=state)
    return activity


def agreement(**fields):
    institution = build.institution("university")
    values = {"subject": "Laboratories", "valid_from": in_days(-300), "number": Agreement.objects.count() + 1}
    return Agreement.objects.create(institution=institution, **values | fields)


@pytest.fixture
def one_of_each():
    """On different days, in the order of ``ALL_KINDS``."""
    build.meeting(40, held_on=in_days(1), state=Meeting.State.CALLED)
    approved_activity(finish=in_days(2))
    build.action_item(due_on=in_days(3))
    build_ballots.send(build_ballots.by_mail(), build.user())
    Ballot.objects.update(last_day=in_days(4))
    build_handover.duty(due_on=in_days(5))
    build.seat(valid_to=in_days(6))
    agreement(valid_to=in_days(7))
    build_needs.need(ends_in=dt.timedelta(days=8))
    build_needs.need(ends_in=dt.timedelta(days=9), setad_number="1103005")
    build_trainings.course(days=(10, 11))
    build_notices.notice(day=11)
    build_reach.visit(build_firms.firm(), follow_up="Ask again", follow_up_on=in_days(12))
    build_firms.return_round(opened_on=in_days(-5), due_on=in_days(13))


@pytest.mark.usefixtures("one_of_each")
def test_each_role_sees_its_kinds(cast):
    found = {role: coming_kinds(user) for role, user in cast.items() if user and user.is_staff}

    assert found == {
        "facilitator": ALL_KINDS,
        "staff": ALL_KINDS,
        "supervisor": COUNCIL_KINDS,
        "council_member": COUNCIL_KINDS,
        "administrator": COUNCIL_KINDS,
    }


@pytest.mark.usefixtures("one_of_each")
@pytest.mark.parametrize(
    ("permissions", "kinds"),
    [
        ("dues.view_payment", []),
        ("council.view_meeting", ["Council meeting"]),
        ("council.view_decision", ["Voting ends"]),
        ("council.view_actionitem", ["Action item due"]),
        ("council.view_seat", ["Term ends"]),
        ("council.view_agreement", ["Agreement ends"]),
        ("actionplans.view_activity", []),
        ("actionplans.view_activity actionplans.view_actionplan", ["Activity due"]),
        ("actionplans.record_progress", ["Monthly progress reports"]),
        ("handover.view_duty", ["Handover task due"]),
        ("market.view_need", ["Request closes", "Tender closes"]),
        ("market.view_need market.post_need", ["Request closes", "Tender closes"]),
        ("trainings.view_course", ["Course starts"]),
        ("notices.view_notice", ["Gathering"]),
        ("reach.view_visit", ["Follow-up due"]),
        ("members.view_returnround", ["Survey deadline"]),
    ],
)
def test_row_needs_permission_to_open(permissions, kinds):
    clerk = clerk_with(*permissions.split())
    client = signed_in(clerk)

    refused = [url for url in list_links(client.get(COMING_UP)) if client.get(url, follow=True).status_code != 200]

    assert coming_kinds(clerk) == kinds
    assert refused == []


@pytest.mark.usefixtures("one_of_each")
@pytest.mark.parametrize(
    ("module", "gone"),
    [
        ("market", ["Request closes", "Tender closes"]),
        ("tenders", ["Tender closes"]),
        ("surveys", ["Survey deadline"]),
        ("handover", ["Handover task due"]),
        ("jobs", []),
    ],
)
def test_module_takes_its_rows(facilitator, module, gone):
    switch_modules(choices={module: False})

    assert coming_kinds(facilitator) == [kind for kind in ALL_KINDS if kind not in gone]


def test_list_covers_thirty_days(facilitator):
    for days in (31, 30, 0, -1):
        build.action_item(text=f"Day {days}", due_on=in_days(days))
    build.action_item(text="Undated")

    assert [title for title, _detail in coming_up(facilitator)] == ["Day 0", "Day 30"]


@pytest.mark.usefixtures("one_of_each")
def test_overdue_work_is_left_out(facilitator, clock):
    clock.shift(dt.timedelta(days=14))

    assert coming_kinds(facilitator) == ["Monthly progress reports"]


def test_finished_work_is_left_out(facilitator):
    for state in (Meeting.State.CANCELLED, Meeting.State.HELD):
        build.meeting(held_on=in_days(0), state=state)
    approved_activity(finish=in_days(2), reported=Decimal(100))
    build.action_item(due_on=in_days(3), state="done", closed_on=in_days(0))
    build.action_item(due_on=in_days(3), report="Sent", reported_at=timezone.now(), reported_by=facilitator)
    build.action_item(build.meeting(state=Meeting.State.CANCELLED), due_on=in_days(3))
    ballot = build_ballots.send(build_ballots.by_mail(), facilitator)
    Decision.objects.filter(pk=ballot.decision_id).update(state=Decision.State.WITHDRAWN)
    build_handover.duty("transferred", due_on=in_days(5))
    build_needs.need(Need.State.DRAFT)
    build_needs.need(ends_in=dt.timedelta(hours=-1))
    build_trainings.course("cancelled", cancelled_because="No teacher")
    build_trainings.course("running", days=(0,), is_retrospective=True)
    Notice.objects.filter(pk=build_notices.notice(day=3).pk).update(state=Notice.State.CANCELLED, why="Snow")
    Notice.objects.filter(pk=build_notices.notice(day=3).pk).update(held_on=in_days(0), ends_at=dt.time(11))
    Notice.objects.filter(pk=build_notices.notice(day=3).pk).update(held_on=in_days(0), is_retrospective=True)
    build_reach.visit(build_firms.firm(), follow_up="Ask", follow_up_on=in_days(2), followed_up_on=in_days(0))
    build_firms.return_round(opened_on=in_days(-5), due_on=in_days(13))
    ReturnRound.objects.update(closed_on=in_days(0))

    assert coming_up(facilitator) == []


def test_todays_gathering_without_end_stays(facilitator):
    Notice.objects.filter(pk=build_notices.notice(day=3).pk).update(held_on=in_days(0))

    assert coming_kinds(facilitator) == ["Gathering"]


def test_signed_off_handover_has_no_tasks(facilitator):
    build.cluster()
    build_handover.duty(due_on=in_days(5))
    Cluster.objects.update(handed_over_on=in_days(-1))

    assert coming_up(facilitator) == []


@pytest.mark.parametrize(
    ("start", "has_dates", "is_listed"),
    [
        (to_gregorian(1403, 1, 1), None, False),
        (build.APPROVAL_DAY, None, False),
        (to_gregorian(1403, 7, 1), None, True),
        (to_gregorian(1403, 7, 1), False, False),
        (to_gregorian(1403, 1, 1), True, True),
    ],
)
def test_undated_activity_has_no_deadline(supervisor, start, has_dates, is_listed):
    approved_activity(start=start, has_dates=has_dates)

    assert coming_kinds(supervisor) == (["Activity due"] if is_listed else [])


def test_deadline_moved_to_years_end_stays(supervisor):
    activity = approved_activity(finish=in_days(-60))
    activity.finish = activity.plan.year.end
    activity.save()
    build.approve(activity.plan, in_force_on=in_days(-30))

    assert coming_up(supervisor) == [("Fair", "Activity due · Plan 1, no report yet")]


def test_only_approved_work_falls_due(supervisor):
    build.activity(finish=in_days(2))
    begun = approved_activity(ActionPlan.State.APPROVED, finish=in_days(2), reported=Decimal(40))
    build.activity(begun.plan, finish=in_days(2))
    stopped = approved_activity(finish=in_days(2)).plan
    stop = {"state": ActionPlan.State.STOPPED, "stopped_on": in_days(-9), "stopped_by": stopped.approved_by}
    ActionPlan.objects.filter(pk=stopped.pk).update(**stop)

    assert coming_up(supervisor) == [("Fair", "Activity due · Plan 2, 40.0% reported")]


def test_reported_month_is_left_out(facilitator, clock):
    activity = approved_activity()
    clock.shift(dt.timedelta(days=20))
    before = coming_kinds(facilitator)

    build.entry(activity, as_of=in_days(0))

    assert before == ["Monthly progress reports"]
    assert coming_kinds(facilitator) == []


def test_reopened_year_has_no_round(facilitator):
    approved_activity()
    ProgramYear.objects.update(reopened_at=timezone.now())

    assert coming_kinds(facilitator) == []


def test_renewed_seat_is_left_out(facilitator):
    for name in ("Renewed", "Promoted", "Namesake"):
        build.seat(name, valid_to=in_days(6))
    build.seat("Renewed", valid_from=in_days(7))
    build.seat("Promoted", Seat.Role.CHAIR, valid_from=in_days(7))
    build.seat("Namesake", valid_from=in_days(7), namesake=2)
    build.seat("Later", valid_to=in_days(31))

    assert sorted(title.split()[0] for title, _detail in coming_up(facilitator)) == ["Namesake", "Promoted"]


def test_renewed_agreement_is_left_out(facilitator):
    agreement(valid_to=in_days(7))
    agreement(valid_from=in_days(8))
    agreement(subject="Internships", valid_to=in_days(7))

    assert [title for title, _detail in coming_up(facilitator)] == ["Internships"]


def test_drafts_say_so(facilitator):
    build.meeting(held_on=in_days(1), state=Meeting.State.DRAFT, starts_at=dt.time(9, 30))
    build_trainings.course("draft", title="Python")

    assert coming_up(facilitator) == [
        ("Meeting 1 of 1403", "Council meeting · 09:30 · Not called yet"),
        ("Python", "Course starts · Not announced yet"),
    ]


def test_bids_and_notes_stay_out(facilitator):
    firm = build_firms.firm()
    need = build_needs.need()
    build_reach.visit(firm, note="SECRET", follow_up="SECRET", follow_up_on=in_days(2))
    before = coming_up(facilitator)

    build_needs.answer(need, firm)

    assert len(before) == 2
    assert coming_up(facilitator) == before
    assert "SECRET" not in signed_in(facilitator).get(COMING_UP).text


def test_visit_to_own_firm_is_hidden(facilitator, staff):
    firm = build_firms.representative(user=facilitator).firm
    build_reach.visit(firm, by=staff, follow_up="Ask", follow_up_on=in_days(2))

    assert coming_kinds(staff) == ["Follow-up due"]
    assert coming_kinds(facilitator) == []


@pytest.mark.usefixtures("one_of_each")
def test_card_shows_six_after_the_meeting(desk):
    response = desk.get(CARDS)

    assert [detail for _title, detail in events_in(response)] == ALL_KINDS[1:7]
    assert "Next 30 days (14)" in response.text


def test_card_shows_a_lone_meeting(desk):
    build.meeting(held_on=in_days(1), state=Meeting.State.CALLED)

    assert events_in(desk.get(CARDS)) == [("Meeting 1 of 1403", "Council meeting")]


def test_card_folds_three_of_a_kind(desk):
    for hours in (1, 3, 4, 25, 26):
        build_needs.need(title=f"After {hours}", ends_in=dt.timedelta(hours=hours))
    build_needs.need(title="Tender", ends_in=dt.timedelta(hours=2), setad_number="1103005")

    card = desk.get(CARDS)

    assert events_in(card) == [
        ("After 1", "Request closes · and 2 more"),
        ("Tender", "Tender closes · 14:00"),
        ("After 25", "Request closes · 13:00"),
        ("After 26", "Request closes · 14:00"),
    ]
    assert f"{COMING_UP}#day-{in_days(0)}" in list_links(card)
    assert len(events_in(desk.get(COMING_UP))) == 6


@pytest.mark.usefixtures("one_of_each")
def test_queries_do_not_grow_with_rows(desk, django_assert_num_queries):
    with django_assert_num_queries(20):
        desk.get(COMING_UP)
    for _row in range(3):
        approved_activity(finish=in_days(2))
        build.action_item(due_on=in_days(3), institution=build.institution())
        build.seat(valid_to=in_days(6), institution=build.institution())
        build_needs.need()
        build_trainings.course()
        build_reach.visit(build_firms.firm(), follow_up="Ask", follow_up_on=in_days(12))

    with django_assert_num_queries(20):
        desk.get(COMING_UP)
