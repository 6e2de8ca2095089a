"""A running plan in the autumn of 1403, and a council that can decide on it."""

import datetime as dt
from decimal import Decimal

from actionplans import services
from actionplans.models import ActionPlan, PlanProposal
from council.models import Decision, Meeting, Seat
from council.services import adopt_decision
from tests.actionplans import build_plans
from tests.council.build_council import council
from tests.support import build

NOW, MEETING_DAY = "2024-11-10T10:00+03:30", dt.date(2024, 11, 24)
START, FINISH = dt.date(2024, 4, 1), dt.date(2024, 12, 20)


def running_plan(by, others=("50",)):
    """Two activities of 60 and 40 and one indicator. ``others``: the weights of the plans that share the other half."""
    year = build_plans.planning_year()
    lead = build.institution("park", name="پارک", name_en="Science Park")
    plan = build.plan(1, Decimal(50), year=year, title="همکاری", title_en="Cooperation with university", lead=lead)
    for weight, title, english in ((60, "کارآموزی", "Internships"), (40, "نشست مشترک", "")):
        texts = {"title": title, "title_en": english, "done_when": "بیست نفر", "done_when_en": "Twenty took part."}
        build.activity(plan, Decimal(weight), start=START, finish=FINISH, **texts)
    build.indicator(plan, title_en="Interns", unit_en="people", target=Decimal(20))
    drafts = [build_plans.draft(year, weight) for weight in others]
    build_plans.decide(year, *[(one, PlanProposal.Act.APPROVE, {}) for one in (plan, *drafts)], by=by)
    services.approve_year(year=year, by=by)
    services.start_year(year=year, by=by)
    Meeting.objects.update(state=Meeting.State.PUBLISHED)
    build.institution("chamber", name="اتاق", name_en="Chamber")
    build.rule()
    council(3)
    return ActionPlan.objects.get(pk=plan.pk)


def hold(decision):
    meeting = decision.agenda_item.meeting
    Meeting.objects.filter(pk=meeting.pk).update(state=Meeting.State.HELD)
    for seat in Seat.objects.exclude(attendances__meeting=meeting):
        build.attendance(meeting, seat)
    Decision.objects.filter(pk=decision.pk).update(by_consensus=True)
    return decision


def pending():
    return Decision.objects.get(state=Decision.State.PROPOSED)


def adopt(by):
    return adopt_decision(decision=hold(pending()), by=by)
