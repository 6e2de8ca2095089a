"""The council's meetings in the live demo: held and published in the past, and one that is called for next week."""

import datetime as dt
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from actionplans import services as plan_services
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.services.proposals import propose_budgets
from council import services
from council.models import ActionItem, AgendaItem, Decision, Meeting, ProgramYear, Seat
from council.services.tabling import next_number
from editions.models import YearEdition
from editions.services.publishing import propose_edition
from ops.demo import dates
from ops.demo.comments import comment_on_plans
from ops.demo.context import Demo
from ops.demo.progress import BEHIND, content_of, pace_of, trouble_of
from persian import jalali
from post.models import Message

State = Meeting.State
Kind = AgendaItem.Kind
QUARTERLY_MONTHS = (4, 7, 10)
AMENDING_MONTH = 7
PUBLISHED_AFTER = dt.timedelta(days=3)
ACTION_DUE_AFTER = dt.timedelta(days=110)


def new_meeting(demo: Demo, day: dt.date) -> Meeting:
    year = ProgramYear.objects.get(year=jalali.year_of(day))
    place = demo.pair("place", "place")
    meeting = Meeting(year=year, number=next_number(year), held_on=day, starts_at=dt.time(10), is_sample=True, **place)
    demo.loading.save(demo.content, meeting)
    return meeting


def add_item(demo: Demo, meeting: Meeting, kind: str, key: str, **values: Any) -> AgendaItem:
    state = AgendaItem.State.OPEN if meeting.held_on > demo.today else AgendaItem.State.DONE
    title = demo.pair("title", key, **values)
    item = AgendaItem(meeting=meeting, order=meeting.next_order(), kind=kind, state=state, **title)
    demo.loading.save(demo.content, item)
    return item


def propose(demo: Demo, meeting: Meeting, key: str, **values: Any) -> Decision:
    """An agenda item with the text ``key`` and its proposal with the text ``key: decision``."""
    item = add_item(demo, meeting, Kind.DECISION, key, **values)
    text = demo.pair("text", f"{key}: decision", **values)
    decision = Decision(agenda_item=item, by_consensus=meeting.held_on <= demo.today, is_sample=True, **text)
    demo.loading.save(demo.content, decision)
    return decision


@contextmanager
def held_meeting(demo: Demo, day: dt.date) -> Iterator[Meeting]:
    """A past meeting. What the block proposes is adopted, and the minutes are published."""
    by = demo.user("facilitator")
    with demo.on(day):
        meeting = new_meeting(demo, day)
        yield meeting
        follow_up(demo, meeting)
        services.record_rest_present(meeting=meeting)
        services.move_meeting(meeting=meeting, state=State.HELD, by=by)
    with demo.on(day, hour=11):
        for decision in Decision.objects.filter(agenda_item__meeting=meeting).order_by("pk"):
            services.adopt_decision(decision=decision, by=by)
    with demo.on(day + PUBLISHED_AFTER, hour=13):
        for state in (State.CONFIRMED, State.PUBLISHED):
            services.move_meeting(meeting=meeting, state=state, by=demo.user("staff"))


def follow_up(demo: Demo, meeting: Meeting) -> None:
    """Close the open action items, and give one to the council's sample member and one to the secretary."""
    by = demo.user("facilitator")
    for item in ActionItem.objects.open():
        services.close_action_item(item=item, state=ActionItem.State.DONE, by=by, note=demo.text("action done"))
    for role in ("council", "facilitator"):
        seat = Seat.objects.in_force(meeting.held_on).filter(user=demo.user(role)).first()
        if seat:
            text = demo.pair("text", f"action of the {role}")
            due_on = meeting.held_on + ACTION_DUE_AFTER
            services.add_action_item(meeting=meeting, seat=seat, due_on=due_on, by=by, **text)


def approve_plans(demo: Demo, year: ProgramYear) -> None:
    """In Esfand of the year before. The first added year has the meeting itself: the sample's own years gain none."""
    by = demo.user("facilitator")
    is_first = year.year == demo.years[0]
    day = min(dates.day_in(year.year, 1, 18), demo.today) if is_first else dates.day_in(year.year - 1, 12, 10)
    with held_meeting(demo, day) as meeting:
        if is_first:
            propose(demo, meeting, "extension", year=demo.years[-1])
        decision = propose(demo, meeting, "plans", year=year.year)
        plan_services.propose_plans(decision=decision, plans=list(year.plans.all()), by=by)
        decision = propose(demo, meeting, "budget", year=year.year)
        for funding in Funding.objects.filter(plan__year=year).order_by("pk"):
            plan_services.propose_funding(funding=funding, decision=decision, by=by)
    with demo.on(day, hour=14):
        plan_services.approve_year(year=year, by=demo.user("staff"))
    with demo.on(max(day, year.start), hour=15):
        plan_services.start_year(year=year, by=demo.user("staff"))


def hold_quarterly_meetings(demo: Demo, year: ProgramYear) -> None:
    for month in QUARTERLY_MONTHS:
        day = dates.day_in(year.year, month, 20)
        if day < demo.today:
            with held_meeting(demo, day) as meeting:
                add_item(demo, meeting, Kind.REPORT, "progress")
                propose_annual_report(demo, meeting)
                if month == AMENDING_MONTH:
                    propose_more_time(demo, meeting)


def propose_annual_report(demo: Demo, meeting: Meeting) -> None:
    for edition in YearEdition.objects.filter(state=YearEdition.State.FROZEN, decision=None):
        decision = propose(demo, meeting, "annual report", year=edition.year.year)
        propose_edition(edition=edition, decision=decision, by=demo.user("facilitator"))


def propose_more_time(demo: Demo, meeting: Meeting) -> None:
    """The plan that is behind gets a month more for the activity that is due next."""
    plan = next(plan for plan in meeting.year.plans.all() if pace_of(demo, plan) == BEHIND)
    late = plan.activities.filter(finish__gte=meeting.held_on).earliest("finish")
    finish = min(late.finish + dt.timedelta(days=30), meeting.year.end).isoformat()
    rows = [{"number": row.number} | ({"finish": finish} if row == late else {}) for row in plan.activities.all()]
    trouble = trouble_of(demo, content_of(demo, plan))
    plan_services.propose_plans(
        decision=propose(
            demo, meeting, "more time", plan=plan.number, title=late.title, title_en=late.title_en, **trouble
        ),
        plans=[plan],
        act=PlanProposal.Act.AMEND,
        payload={"activities": rows},
        by=demo.user("facilitator"),
    )


def call_next_meeting(demo: Demo) -> None:
    """It is to approve next year's plans. No running plan is on its agenda: such a plan could not be changed again."""
    by = demo.user("facilitator")
    with demo.on(demo.days_ago(1), hour=16):
        meeting = new_meeting(demo, dates.next_week(demo.today))
        add_item(demo, meeting, Kind.REPORT, "progress")
        propose_annual_report(demo, meeting)
        propose(demo, meeting, "working group")
        decision = propose(demo, meeting, "plans", year=demo.years[-1])
        plans = list(ActionPlan.objects.filter(year__year=demo.years[-1]).order_by("number"))
        plan_services.propose_plans(decision=decision, plans=plans, by=by)
        propose_budgets(decision=decision, plans=plans, by=by)
    services.move_meeting(meeting=meeting, state=State.CALLED, by=by)
    comment_on_plans(demo, decision.agenda_item, plans)


def fail_one_invitation(demo: Demo) -> None:
    """Work for the administrator, who can resend it."""
    invitation = Message.objects.filter(to=demo.user("supervisor").email, state=Message.State.WAITING)
    error = " / ".join(demo.pair("error", "mailbox full").values())
    newest = list(invitation.order_by("-pk").values_list("pk", flat=True)[:1])
    Message.objects.filter(pk__in=newest).update(state=Message.State.FAILED, attempts=1, last_error=error)
