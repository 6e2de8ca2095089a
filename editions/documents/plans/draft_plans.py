"""Read draft and proposed plans as they stand today, with their pledges."""

import datetime as dt
from collections import defaultdict
from dataclasses import replace

from django.db.models import QuerySet, prefetch_related_objects

from accounts.domain.current_user import AnyUser
from actionplans.domain.defaults import default_start
from actionplans.domain.progress.facts import ActivityFacts
from actionplans.models import ActionPlan, Activity, Funding, PlanProposal
from actionplans.models.undecided import undecided
from editions.documents.plans.private_texts import hide_private_texts
from editions.documents.plans.values import ActivityRow, BudgetRow, PlanRow
from persian.jalali import today


def read_draft_plans(plans: list[ActionPlan], pledges: QuerySet[Funding], user: AnyUser) -> list[PlanRow]:
    """Those of the plans that are not approved, with their rows among ``pledges``."""
    plans = [plan for plan in plans if plan.is_draft]
    prefetch_related_objects(plans, "indicators")
    hide_private_texts(plans, user)
    budgets = defaultdict(list)
    for pledge in pledges.filter(plan__in=plans, raised_from=None).select_related("institution").order_by("pk"):
        budgets[pledge.plan_id].append(BudgetRow(pledge, pledge.pledged, is_pledge=True))
    proposals = PlanProposal.objects.filter(undecided(), plan__in=plans)
    votes = {
        row.plan_id: row.decision.decided_on for row in proposals.prefetch_related("decision__agenda_item__meeting")
    }
    return [
        PlanRow(
            plan=plan,
            weight=plan.weight,
            activities=[_activity(row, votes.get(plan.pk)) for row in plan.activities.all()],
            targets=[(row, row.target) for row in plan.indicators.all() if not row.is_removed],
            budget=budgets[plan.pk],
        )
        for plan in plans
    ]


def _activity(activity: Activity, vote_on: dt.date | None) -> ActivityRow:
    """A blank start is scheduled from the day of the vote, or from today while the plan is on no agenda."""
    year = activity.plan.year
    facts = ActivityFacts(
        activity=activity.pk,
        weight=activity.weight,
        start=activity.start,
        finish=activity.finish,
        is_milestone=activity.profile == Activity.Profile.MILESTONE,
        number=activity.number,
        title=activity.title,
        title_en=activity.title_en,
        dates_given=activity.has_dates,
    )
    approval = vote_on or year.start
    if activity.is_start_blank:
        approval = vote_on or today()
        facts = replace(facts, start=default_start(year, approval, activity.finish))
    return ActivityRow(
        facts=facts,
        deliverable=(activity.done_when, activity.done_when_en),
        responsible=activity.responsible,
        is_undated=not facts.has_dates(approval),
        starts_on_approval=activity.is_start_blank,
    )
