"""A draft goes with whatever its revoked approval left behind."""

import pytest
from django.core.exceptions import ValidationError

from actionplans import services
from actionplans.models import ActionPlan, Baseline, ProgressEntry
from actionplans.services.dropping import drop_draft
from council.services import revoke_decision
from ideas.services import convert_to_activity
from tests.actionplans import build_plans, editing
from tests.ideas import build_ideas
from tests.support import build
from tests.support.forms import submit_form
from tests.support.paper import approve_on_paper, drafts, weights
from tests.trainings import build_trainings

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture(scope="module")
def revoked(shared):
    year, by = build.year(state="planning"), build.user(is_superuser=True)
    plan = drafts(year, None, None)[0]
    build.indicator(plan)
    build.funding(plan)
    decision = approve_on_paper(year, by)
    build.verification(build.entry(plan.activities.get()), "returned", reason="Wrong file", is_undo=True)
    services.reverse_payment(payment=build.payment(plan.fundings.get()), reason="Wrong plan", by=by)
    revoke_decision(decision=decision, by=by, why="One plan too many")


@pytest.fixture
def plan(revoked):
    return ActionPlan.objects.get(number=1)


def test_plan_goes_with_its_leftovers(plan, staff, staff_client):
    submit_form(staff_client, editing.url(plan, "actionplan_delete"), {"why": "Surplus"})
    assert Baseline.ever.count() == 1
    assert not ProgressEntry.objects.exists()
    approve_on_paper(plan.year, staff)
    assert weights(plan.year.plans) == [100]


def test_rows_go_in_the_editor(plan, staff_client):
    editing.edit(staff_client, plan, activities__0__DELETE="on", indicators__0__DELETE="on", budget__0__DELETE="on")
    assert [rows.count() for rows in (plan.activities, plan.indicators, plan.fundings)] == [0, 0, 0]


def test_course_outlives_its_plan(plan, staff):
    course = build_trainings.course(plan=plan)
    drop_draft(plan=plan, by=staff)
    course.refresh_from_db()
    assert course.plan is None


def test_removed_activity_frees_its_idea(plan, staff, staff_client):
    idea = build_ideas.idea("adopted")
    convert_to_activity(idea=idea, plan=plan, by=staff)
    editing.edit(staff_client, plan, activities__1__DELETE="on")
    idea.refresh_from_db()
    assert (idea.state, idea.plan, idea.activity) == ("adopted", None, None)


def test_proposed_plan_leaves_the_agenda(plan, staff):
    decision = build_plans.proposed_decision(plan.year)
    services.propose_plans(decision=decision, plans=plan.year.plans.all(), by=staff)
    drop_draft(plan=plan, by=staff)
    assert decision.plan_proposals.get().plan.weight == 100


def test_frozen_report_refuses(plan, staff_client, monkeypatch):
    monkeypatch.setattr("filing.frozen._finders", [lambda row: ["Report of 1403"]])
    assert "Report of 1403" in staff_client.post(editing.url(plan, "actionplan_delete")).text
    assert "Report of 1403" in editing.edit(staff_client, plan, activities__0__DELETE="on").text
    assert plan.activities.exists()


def test_counting_report_refuses(plan, staff):
    build.entry(plan.activities.get())
    with pytest.raises(ValidationError, match="depend on it"):
        drop_draft(plan=plan, by=staff)


def test_approved_plan_refuses(plan, staff):
    approve_on_paper(plan.year, staff)
    with pytest.raises(ValidationError, match="no longer a draft"):
        drop_draft(plan=plan, by=staff)
