"""A budget that was imported by activity is amended as one line."""

import pytest
from django.db.models import F

from actionplans.importing.drafting import plans_importer
from actionplans.models import ActionPlan, PlanProposal
from council.models import Meeting
from tests.actionplans import build_plans
from tests.actionplans.approved_plan import adopt
from tests.actionplans.editing import amend
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import Page, as_xlsx

pytestmark = pytest.mark.django_db
HEADS = ["Plan", "Plan weight", "Activity", "Budget (million rials)", "Funder"]


def test_amendment_stores_the_typed_amount(editor, plan, other, meeting, staff):
    rows = [["Fair", 10, f"Step {amount}", amount, "Chamber"] for amount in (120, 80, 100)]
    Steps(staff, plans_importer(plan.year, staff), as_xlsx(Page([HEADS, *rows])), "plans.xlsx").write()
    fair = ActionPlan.objects.get(title="Fair")
    approval = (fair, PlanProposal.Act.APPROVE, {})
    decision = build_plans.decide(plan.year, approval, (other, PlanProposal.Act.AMEND, {"weight": "40"}), by=staff)
    Meeting.objects.exclude(pk=meeting.pk).update(state=Meeting.State.PUBLISHED)
    fair.fundings.update(decision=decision, approved=F("pledged"))

    amend(editor, ActionPlan.objects.get(pk=fair.pk), budget__0__pledged="150000000")
    adopt(staff)

    assert list(fair.fundings.values_list("approved", flat=True)) == [150_000_000]
