"""A running year of four plans that nobody verified. Each has one activity, half of which is planned by ``HALF``."""

import datetime as dt
from decimal import Decimal

from actionplans.models import ActionPlan
from council.models import ProgramYear
from tests.support import build

HALF = dt.date(2024, 9, 18)
TODAY = "2024-10-08T09:00Z"
REPORTED = {"Fair": 48, "Courses": 35, "Website": 20, "Survey": 100}


def build_year(*, verified=(), reported=REPORTED):
    """Return the plans by title. ``verified``: the titles of those whose report is verified as it stands."""
    meeting = build.meeting(state="published", source=build.source())
    decision = build.adopted_decision(build.agenda_item(meeting))
    plans = {}
    for title, percent in reported.items():
        plan = build.plan(weight=Decimal(25), title=title, title_en=title)
        activity = build.activity(plan, start=dt.date(2024, 3, 21), finish=dt.date(2025, 3, 19))
        obstacle = {"obstacle": "Dust storms", "corrective_action": "Work indoors"} if title == "Website" else {}
        build.entry(activity, percent, HALF, verified=percent if title in verified else None, **obstacle)
        build.approve(plan, decision)
        plans[title] = plan
    build.payment(build.funding(plans["Website"], approved=8_000_000, pledged=8_000_000, decision=decision), 3_000_000)
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state="running")
    return plans
