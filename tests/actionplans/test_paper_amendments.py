"""An amendment or stop that the council decided on paper, before the portal was set up."""

import datetime as dt

import pytest
from django.core.exceptions import PermissionDenied, ValidationError
from django.test import Client
from django.urls import reverse

from actionplans import services
from actionplans.domain.amendments.past_values import rewind
from actionplans.domain.budget.reductions import reductions_of
from actionplans.domain.paper.history import struck_plans
from actionplans.domain.paper.rules import paper_approval, reweighable
from actionplans.domain.progress.figures import plan_progress
from actionplans.hooks.decision_links import paper_links
from actionplans.models import ActionPlan, PaperCorrection
from actionplans.services.paper import confirm_correction, submit_correction
from actionplans.services.taking_back import take_back_step
from council.models import Decision, ProgramYear
from council.services import revoke_decision
from editions.services import begin_edition, freeze_edition
from editions.services.verifying import faults
from tests.actionplans import build_plans
from tests.editions.build_editions import cheap_files
from tests.simulation.browser import readable
from tests.support import build
from tests.support.forms import submit_form
from tests.support.paper import AMENDMENT_DAY, amend_on_paper, approve_on_paper, drafts, set_up_on, weights

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = AMENDMENT_DAY
EVE = DAY - dt.timedelta(days=1)
FINISH = dt.date(2024, 12, 20)
DEADLINE = {"activities": [{"number": 1, "finish": FINISH.isoformat()}]}
NEW_WORK = {"activities": [{"title": "Website", "weight": "100", "start": "2024-09-01", "finish": "2025-01-19"}]}
CORRECTIONS = "/en/admin/actionplans/actionplan/paper/1403/"


@pytest.fixture
def plan(staff, time_machine):
    time_machine.move_to("2024-12-05T10:00+03:30")
    year = build.year(state="planning")
    build.funding(drafts(year, 50, 30, 20)[0], pledged=5000)
    set_up_on(dt.date(2024, 12, 1))
    approve_on_paper(year, staff)
    return numbered(1)


@pytest.fixture
def amendment(plan, staff):
    return amend_on_paper(plan, staff, DEADLINE)


def numbered(number):
    return ActionPlan.objects.get(number=number)


def finish_on(day):
    [activity] = plan_progress(numbered(1), day=day).figures.activities
    return activity.facts.finish


def correct(plan, by, payload, kind="amend"):
    year = ProgramYear.objects.get()
    return submit_correction(year=year, kind=kind, plan=plan, payload=payload, reason="Misread", by=by)


def words_of_document():
    return readable(Client().get(reverse("editions:plans_word", args=[1403])).getvalue())


def call_meeting_on(plan, by):
    """Put a change to a called meeting, and withdraw it."""
    decision = build.decision(build.agenda_item(build.meeting(held_on=FINISH, state="called")))
    [proposal] = services.propose_plans(decision=decision, plans=[plan], act="amend", payload=DEADLINE, by=by)
    services.withdraw_proposal(proposal=proposal, by=by)


def test_version_one_stays(plan, amendment):
    assert [row.in_force_on for row in plan_progress(plan).facts.versions] == [build.APPROVAL_DAY, DAY]
    assert finish_on(EVE) == plan.year.end
    assert finish_on(DAY) == FINISH


def test_earlier_day_keeps_its_title(plan, staff):
    amend_on_paper(plan, staff, {"title": "Fair"})
    shown = numbered(1)
    rewind([shown], plan.year, EVE)
    assert shown.title == "Plan 1"


def test_budget_cut_has_its_date(plan, staff):
    line = plan.fundings.get()
    cut = {"id": line.pk, "institution": line.institution_id, "before": 5000, "after": 4000}
    amend_on_paper(plan, staff, {"reductions": [cut]})
    line.refresh_from_db()
    assert line.approved == 4000
    assert line.pledged == 5000
    assert len(reductions_of([line])[line.pk]) == 1


def test_decision_names_the_change(plan, staff):
    amendment = amend_on_paper(plan, staff, DEADLINE, reason="Hall closed")
    assert amendment.text_en.endswith("Reason: Hall closed")
    assert "Hall closed" in amendment.text
    assert amendment.agenda_item.title_en == "Amendment of plan 1: Plan 1"
    assert "20 December 2024" in amendment.text_en


def test_it_is_not_the_approval(plan, amendment, staff):
    assert paper_approval(plan.year) == plan.approved_by
    assert list(reweighable(plan.year).order_by("number")) == [numbered(2), numbered(3)]
    assert list(paper_links([amendment], staff)) == []


def test_public_pages_label_it(amendment):
    history = Client().get("/en/progress/1403/plans/1/history/").text
    assert "Approved version 2" in history
    assert "77/8" in history
    assert "Corrected by the office" not in history
    assert "What changed in plan 1" in Client().get(f"/en/council/decisions/{amendment.slug}/").text


def test_public_pages_label_a_stop(plan, staff):
    stop = amend_on_paper(plan, staff, {}, act="stop")
    assert "77/8" in Client().get("/en/progress/1403/plans/1/history/").text
    assert "One action plan stopped" in Client().get(f"/en/council/decisions/{stop.slug}/").text


def test_plan_document_names_each_once(plan, staff):
    correct(plan, staff, {"title": "Fair"})
    amend_on_paper(plan, staff, DEADLINE)
    text = words_of_document()
    assert text.count("Amended by decision") == 1
    assert text.count("The office corrected its copy") == 1


def test_revoking_restores_the_plan(plan, amendment, staff):
    build.entry(plan.activities.get())
    revoke_decision(decision=amendment, by=staff, why="Wrong date")
    assert ProgramYear.objects.get().state == "running"
    assert numbered(1).state == "running"
    assert finish_on(DAY) == plan.year.end
    assert not PaperCorrection.objects.exists()


def test_mistyped_date_is_entered_again(plan, amendment, staff):
    revoke_decision(decision=amendment, by=staff, why="Wrong date")
    amend_on_paper(plan, staff, DEADLINE, day=EVE)
    assert finish_on(EVE) == FINISH


def test_approval_waits_for_its_amendment(plan, amendment, staff):
    with pytest.raises(ValidationError, match="Revoke that decision first"):
        revoke_decision(decision=plan.approved_by, by=staff, why="Wrong paper")


def test_amendments_are_revoked_newest_first(plan, amendment, staff):
    amend_on_paper(plan, staff, {"title": "Fair"})
    with pytest.raises(ValidationError, match="Revoke that decision first"):
        revoke_decision(decision=amendment, by=staff, why="Wrong paper")


def test_year_is_entered_afresh(plan, staff):
    amendment = amend_on_paper(plan, staff, NEW_WORK)
    revoke_decision(decision=amendment, by=staff, why="Wrong paper")
    revoke_decision(decision=plan.approved_by, by=staff, why="Wrong paper")
    approve_on_paper(ProgramYear.objects.get(), staff)
    assert [row.title for row in plan.activities.in_newest_baseline()] == ["Plan 1"]


def test_revoked_stop_resumes_the_plan(plan, staff):
    stop = amend_on_paper(plan, staff, {}, act="stop")
    revoke_decision(decision=stop, by=staff, why="Wrong plan")
    assert numbered(1).state == "running"
    assert numbered(1).stopped_on is None


def test_supervisor_confirms_a_late_revocation(plan, amendment, staff, staff_client, supervisor):
    build.entry(plan.activities.get())
    with pytest.raises(ValidationError, match="a supervisor confirms") as refusal:
        revoke_decision(decision=amendment, by=staff, why="Wrong plan")
    submit_form(staff_client, refusal.value.url, {"reason": "Wrong plan"})
    assert finish_on(DAY) == FINISH
    correction = PaperCorrection.objects.pending().get()
    staff_client.force_login(supervisor)
    assert "The plans return to what they were" in staff_client.get(f"{CORRECTIONS}?confirm={correction.pk}").text
    confirm_correction(correction=correction, by=supervisor)
    assert finish_on(DAY) == plan.year.end
    assert ProgramYear.objects.get().state == "running"
    assert struck_plans(plan.year) == []
    assert "Wrong plan" in Client().get("/en/progress/1403/plans/1/history/").text


def test_corrections_page_offers_revoking(amendment, staff_client):
    assert f"/{amendment.pk}/revoke/" in staff_client.get(CORRECTIONS).text
    assert staff_client.get("/en/admin/earlier-decision/").text.count("Correct the paper entry") == 1


@pytest.mark.parametrize(("kind", "payload"), [("amend", {"title": "Fair"}), ("strike", {})])
def test_correction_waits_for_the_amendment(plan, amendment, staff, kind, payload):
    with pytest.raises(ValidationError, match="Revoke that decision first"):
        correct(numbered(1), staff, payload, kind)


def test_correction_comes_first(plan, staff):
    correct(plan, staff, {"activities": [{"number": 1, "finish": "2025-01-19"}]})
    amend_on_paper(plan, staff, DEADLINE)
    assert finish_on(EVE) == dt.date(2025, 1, 19)
    assert finish_on(DAY) == FINISH


def test_approval_date_stays_before_a_stop(plan, staff):
    amend_on_paper(plan, staff, {}, act="stop")
    with pytest.raises(ValidationError, match="must be before decision"):
        correct(None, staff, {"decided_on": DAY.isoformat()}, "date")


def test_new_approval_date_leaves_the_amendment(amendment, staff):
    correct(None, staff, {"decided_on": EVE.isoformat()}, "date")
    amendment.refresh_from_db()
    assert ProgramYear.objects.get().approved_on == EVE
    assert amendment.adopted_on == DAY


@pytest.mark.parametrize(
    ("day", "error"),
    [(build.APPROVAL_DAY, "must be after the plan’s approval"), (dt.date(2024, 12, 2), "hold a meeting in the portal")],
)
def test_date_is_between_approval_and_setup(plan, staff, day, error):
    with pytest.raises(ValidationError, match=error):
        amend_on_paper(plan, staff, DEADLINE, day=day)


def test_date_is_within_the_year(plan, staff, time_machine):
    time_machine.move_to("2025-05-01T10:00+03:30")
    set_up_on(dt.date(2025, 4, 20))
    with pytest.raises(ValidationError, match="dated up to 20 March 2025"):
        amend_on_paper(plan, staff, DEADLINE, day=dt.date(2025, 3, 21))


def test_date_follows_reweighted_plans(plan, staff):
    amend_on_paper(numbered(2), staff, {}, act="stop")
    with pytest.raises(ValidationError, match="enter both in date order"):
        amend_on_paper(plan, staff, {"weight": "60"}, day=EVE, weights={numbered(2): 20})


def test_weights_change_from_the_date(plan, staff):
    amend_on_paper(plan, staff, {"weight": "60"}, weights={numbered(2): 20, numbered(3): 20})
    assert weights(ActionPlan.objects) == [60, 20, 20]
    assert numbered(2).baseline_on(EVE).weight == 30
    assert numbered(3).baselines.count() == 1


def test_refused_once_put_to_council(plan, staff):
    call_meeting_on(plan, staff)
    with pytest.raises(ValidationError, match="Add that meeting with its real date"):
        amend_on_paper(plan, staff, DEADLINE)


def test_refused_for_a_reweighted_plan(plan, staff):
    call_meeting_on(numbered(2), staff)
    with pytest.raises(ValidationError, match=r"Plan 2.* has been put to the council"):
        amend_on_paper(plan, staff, {"weight": "60"}, weights={numbered(2): 20})
    assert amend_on_paper(plan, staff, {"weight": "60"}, weights={numbered(2): 30, numbered(3): 10})


def test_refused_once_its_budget_was_proposed(plan, staff):
    decision = build.decision(build.agenda_item(build.meeting(held_on=FINISH, state="called")))
    line = services.propose_funding(funding=build.funding(plan), decision=decision, by=staff)
    services.withdraw_funding(funding=line, by=staff)
    with pytest.raises(ValidationError, match="has been put to the council"):
        amend_on_paper(plan, staff, DEADLINE)


def test_refused_for_a_plan_approved_here(plan, staff):
    added = build.plan(year=plan.year, weight=0)
    build.activity(added)
    build.approve(added, build_plans.adopt(build_plans.proposed_decision(plan.year, EVE)))
    with pytest.raises(ValidationError, match="has been put to the council"):
        amend_on_paper(added, staff, DEADLINE)


def test_refused_where_the_supervisor_is_needed(plan, staff, supervisor):
    build.entry(numbered(2).activities.get())
    with pytest.raises(ValidationError, match="Add that meeting with its real date") as refusal:
        amend_on_paper(plan, staff, DEADLINE)
    assert refusal.value.code == "reported"


def test_refused_in_a_closed_year(plan, staff):
    ProgramYear.objects.update(state="closed")
    with pytest.raises(ValidationError, match="is closed"):
        amend_on_paper(plan, staff, DEADLINE)


def test_facilitator_cannot_record_it(plan, facilitator):
    with pytest.raises(PermissionDenied):
        amend_on_paper(plan, facilitator, DEADLINE)
    assert Decision.objects.count() == 1


def test_annual_reports_stay_valid(plan, staff, monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", cheap_files)
    amend_on_paper(numbered(2), staff, {}, act="stop")
    ProgramYear.objects.update(state="closed")
    freeze_edition(edition=begin_edition(year=ProgramYear.objects.get(), by=staff), by=staff)
    take_back_step(year=plan.year, by=staff, why="An amendment was forgotten")
    amend_on_paper(plan, staff, DEADLINE)
    assert list(faults()) == []
