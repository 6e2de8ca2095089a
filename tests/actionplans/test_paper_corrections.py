"""A mistake in copying paper minutes is corrected in public, without a meeting."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import PermissionDenied, ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.domain import roles
from accounts.models import User
from actionplans import services
from actionplans.domain.amendments.past_values import amendments_after
from actionplans.domain.paper.history import plan_corrections, struck_plans
from actionplans.hooks.paper import waiting_items
from actionplans.models import ActionPlan, PaperCorrection, ProgressEntry
from actionplans.services.dropping import drop_draft
from actionplans.services.paper import confirm_correction, submit_correction, withdraw_correction
from actionplans.services.returns import withdraw_report
from actionplans.services.taking_back import take_back_step
from council.models import Decision, ProgramYear
from council.services import revoke_decision
from editions.domain.document.records import Records
from editions.services import begin_edition, freeze_edition
from editions.services.verifying import faults
from filing.services import record_change
from persian.jalali import today
from tests.actionplans import build_plans, editing
from tests.conftest import make_person
from tests.editions.build_editions import cheap_files
from tests.support import build
from tests.support.forms import submit_form
from tests.support.paper import approve_on_paper, drafts, scan, weights

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
PAGE = "/en/admin/actionplans/actionplan/paper/1403/"
DAY, FINISH = build.APPROVAL_DAY, dt.date(2024, 12, 20)
DEADLINE = {"activities": [{"number": 1, "finish": FINISH.isoformat()}]}
REASON = {"paper_reason": "Misread"}


@pytest.fixture(scope="module")
def paper_year(shared):
    year = build.year(state="planning")
    build.funding(drafts(year, 50, 30, 20)[0], pledged=5000)
    approve_on_paper(year, build.user(is_superuser=True))


@pytest.fixture
def plan(paper_year):
    return ActionPlan.objects.get(number=1)


@pytest.fixture
def pending(plan, staff, supervisor):
    build.entry(plan.activities.get())
    return correct(plan, staff)


@pytest.fixture
def supervisor_client(supervisor):
    return signed_in(supervisor)


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def correct(plan, by, kind="amend", **more):
    more.setdefault("payload", DEADLINE if kind == "amend" else {})
    return submit_correction(year=plan.year, kind=kind, plan=plan, reason="Misread", by=by, **more)


def retype(client, plan, **fields):
    review = editing.edit(client, plan, **fields)
    return editing.confirm(client, review, **REASON) if editing.groups(review) else review


def finish_of(plan):
    return plan.baseline_on(plan.year.start).activities.get().finish


def test_review_offers_the_paper(plan, staff_client, facilitator):
    build.meeting(held_on=FINISH)
    change = {"activities__0__finish": "1403/09/30"}
    assert "Mistyped from the paper" not in editing.edit(signed_in(facilitator), plan, **change).text
    review = editing.edit(staff_client, plan, **change)
    assert 'name="review-paper"' in review.text
    editing.confirm(staff_client, editing.submit(staff_client, review, review__paper="on"), **REASON)
    assert finish_of(plan) == FINISH
    assert [row.adopted_on for row in Decision.objects.all()] == [DAY, DAY]
    assert not amendments_after(plan.year.start).exists()


def test_history_has_the_old_value(plan, staff, staff_client):
    correct(plan, staff)
    [shown] = plan_corrections(plan)
    assert (shown.day, shown.reason, shown.lines[0].before) == (today(), "Misread", "20 March 2025")
    assert [event[0] for event in editing.history(staff_client, plan)].count("Corrected by the office") == 1
    assert "Corrected by the office" in Client().get("/en/progress/1403/plans/1/history/").text


def test_council_members_see_it(plan, staff, council_member, client):
    build.seat(user=council_member)
    correct(plan, staff)
    client.force_login(council_member)
    assert "from “20 March 2025” to “20 December 2024”" in client.get("/en/council/desk/").text


def test_weight_rebalances_the_year(plan, staff_client):
    retype(staff_client, plan, weight="75")
    assert weights(plan.year.plans) == [75, 15, 10]


def test_amount_stays_above_payments(plan, staff_client):
    build.payment(plan.fundings.get(), amount=600)
    assert "has already paid" in retype(staff_client, plan, budget__0__pledged="500").text
    retype(staff_client, plan, budget__0__pledged="600")
    assert plan.fundings.values_list("pledged", "approved").get() == (600, 600)


def test_date_moves_blank_starts(plan, staff, staff_client):
    correct(plan, staff)
    submit_form(staff_client, f"{PAGE}date/", REASON | {"decided_on": "1403/03/01"})
    day = dt.date(2024, 5, 21)
    assert set(Decision.objects.values_list("adopted_on", flat=True)) == {day}
    assert ProgramYear.objects.get().approved_on == day
    assert plan.baseline_on(day).activities.get().start == day


def test_forgotten_plan_counts_all_year(plan, staff_client):
    [late] = drafts(plan.year, 20)
    submit_form(staff_client, editing.url(late, "paper_plan"), REASON, twice=True)
    assert weights(plan.year.plans.approved()) == [40, 24, 16, 20]
    assert late.baseline_on(plan.year.start).weight == 20


def test_struck_plan_stays_named(plan, staff, staff_client):
    submit_form(staff_client, editing.url(plan, "paper_plan"), REASON)
    drop_draft(plan=plan, by=staff)
    assert weights(plan.year.plans) == [60, 40]
    assert "Plan 1" in Client().get("/en/progress/1403/").text
    assert "20 March 2025" in Client().get("/en/council/decisions/1403-00-02/").text


def test_council_approval_hides_no_strike(plan, staff_client):
    submit_form(staff_client, editing.url(plan, "paper_plan"), REASON)
    build.approve(ActionPlan.objects.get(pk=plan.pk))
    assert [row.reason for row in struck_plans(plan.year)] == ["Misread"]


def test_withdrawn_report_still_needs_the_supervisor(plan, staff, supervisor):
    withdraw_report(row=build.entry(plan.activities.get()), reason="Mistake", by=staff)
    assert correct(plan, staff).state == "pending"


def test_frozen_report_survives_a_new_date(plan, staff, monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", cheap_files)
    ProgramYear.objects.update(state="closed")
    freeze_edition(edition=begin_edition(year=ProgramYear.objects.get(), by=staff), by=staff)
    take_back_step(year=plan.year, by=staff, why="Wrong date")
    correct(plan, staff)
    submit_correction(year=plan.year, kind="date", payload={"decided_on": "2024-05-21"}, reason="Misread", by=staff)
    assert list(faults()) == []


def test_strike_has_a_way_back(plan, staff_client):
    for _step in ("strike", "add"):
        submit_form(staff_client, editing.url(plan, "paper_plan"), REASON)
    assert weights(plan.year.plans.approved()) == [50, 30, 20]
    assert plan.fundings.get().approved == 5000
    assert struck_plans(plan.year) == []
    assert "20 March 2025" in plan_corrections(plan)[0].lines[1].before


def test_what_counts_is_not_struck(plan, staff, case):
    for add in (
        lambda: build.entry(plan.activities.get()),
        lambda: build.reading(build.indicator(plan), 1),
        lambda: build.payment(plan.fundings.get(), amount=1),
    ):
        with case():
            add()
            with pytest.raises(ValidationError, check=lambda error: error.code == "reported"):
                correct(plan, staff, "strike")


def test_reported_activity_is_not_struck(plan, staff):
    build.entry(plan.activities.get())
    with pytest.raises(ValidationError, match="cannot be struck"):
        correct(plan, staff, payload={"activities": [{"title": "Other", "weight": "100"}]})


def test_frozen_plan_is_not_struck(plan, staff, monkeypatch):
    monkeypatch.setattr("filing.frozen._finders", [lambda row: ["Annual report"]])
    with pytest.raises(ValidationError, match="Annual report"):
        correct(plan, staff, "strike")


def test_unbalanced_strike_is_not_queued(pending, staff):
    with pytest.raises(ValidationError, match="add up to 70"):
        correct(ActionPlan.objects.get(number=2), staff, "strike")


def test_supervisor_confirms_with_every_scan(plan, staff_client, supervisor, supervisor_client):
    build.entry(plan.activities.get())
    review = editing.edit(staff_client, plan, activities__0__finish="1403/09/30")
    editing.confirm(staff_client, review, scan=scan("page2.pdf"), **REASON)
    correction = PaperCorrection.objects.get()
    assert finish_of(plan) == plan.year.end
    assert [item.url for item in waiting_items(supervisor)] == [PAGE]
    url, file = f"{PAGE}?confirm={correction.pk}", reverse("filing:file", args=[correction.scan_id])
    assert [one.name for one in supervisor_client.get(url).context["scans"]] == ["minutes.pdf", "page2.pdf"]
    assert supervisor_client.get(file).getvalue().startswith(b"%PDF")
    assert Client().get(file).status_code != 200
    submit_form(supervisor_client, url, button="Confirm the correction", twice=True)
    assert finish_of(plan) == FINISH


def test_only_another_supervisor_confirms(pending, staff, supervisor, administrator):
    staff.groups.add(*supervisor.groups.all())
    for user in (staff, administrator):
        with pytest.raises(ValidationError, match="other than its author"):
            confirm_correction(correction=pending, by=user)


def test_author_may_have_left(pending, plan, staff, supervisor):
    User.objects.filter(pk=staff.pk).update(is_active=False)
    confirm_correction(correction=pending, by=supervisor)
    assert finish_of(plan) == FINISH


def test_former_supervisor_still_counts(plan, staff):
    build.entry(plan.activities.get())
    assert correct(plan, staff).state == "applied"
    record_change(build.user(), by=staff, old="", new=roles.SUPERVISOR)
    assert correct(ActionPlan.objects.get(number=2), staff).state == "pending"


def test_rejected_is_not_confirmed(pending, supervisor, supervisor_client, staff_client):
    submit_form(supervisor_client, f"{PAGE}?reject={pending.pk}", {"why": "Not on the paper"})
    assert "Not on the paper" in staff_client.get(PAGE).text
    with pytest.raises(ValidationError, match="no longer awaiting"):
        confirm_correction(correction=pending, by=supervisor)


def test_one_pending_for_a_plan(pending, plan, staff):
    with pytest.raises(ValidationError, match="Withdraw it first"):
        correct(plan, staff)
    withdraw_correction(correction=pending, by=staff, why="Wrong line")
    assert correct(plan, staff).state == "pending"


def test_edited_draft_is_not_confirmed(pending, plan, staff, supervisor):
    [late] = drafts(plan.year, 10)
    addition = correct(late, staff, "add", weights={plan: 40})
    build.funding(late)
    with pytest.raises(ValidationError, match="have changed"):
        confirm_correction(correction=addition, by=supervisor)
    with pytest.raises(ValidationError, match="Withdraw it first"):
        drop_draft(plan=late, by=staff)


def test_facilitator_cannot_correct(pending, plan, facilitator):
    with pytest.raises(PermissionDenied):
        correct(plan, facilitator)
    with pytest.raises(PermissionDenied):
        withdraw_correction(correction=pending, by=facilitator, why="No")


def test_council_amendment_wins(pending, plan, staff, supervisor):
    decision = build_plans.proposed_decision(plan.year, FINISH)
    services.propose_plans(decision=decision, plans=[plan], act="amend", payload={"title": "New"}, by=staff)
    services.run_plan_proposals(build_plans.adopt(decision), staff)
    with pytest.raises(ValidationError, match="goes to the council"):
        confirm_correction(correction=pending, by=supervisor)


def test_rejected_plan_is_not_added(plan, staff):
    decision, late = build_plans.proposed_decision(plan.year, FINISH), drafts(plan.year, 0)
    [proposal] = services.propose_plans(decision=decision, plans=late, by=staff)
    services.withdraw_proposal(proposal=proposal, by=staff)
    with pytest.raises(ValidationError, match="put to the council"):
        correct(late[0], staff, "add")


def test_closed_year_refuses(pending, supervisor):
    ProgramYear.objects.update(state="closed")
    with pytest.raises(ValidationError, match="is closed"):
        confirm_correction(correction=pending, by=supervisor)


def test_revoked_only_with_the_first_entry(plan, staff, staff_client):
    retype(staff_client, plan, budget__0__pledged="7000", activities__0__DELETE="on", activities__1__title="Fair")
    submit_form(staff_client, editing.url(drafts(plan.year, 20)[0], "paper_plan"), REASON)
    with pytest.raises(ValidationError, match="enter another one"):
        revoke_decision(decision=PaperCorrection.objects.last().decision, by=staff, why="Wrong")
    revoke_decision(decision=plan.approved_by, by=staff, why="Wrong paper")
    assert not Decision.objects.adopted().exists()
    approve_on_paper(plan.year, staff)
    assert weights(plan.year.plans.approved()) == [40, 24, 16, 20]
    assert plan.activities.get().title == "Fair"
    assert sum(plan.fundings.values_list("approved", flat=True)) == 7000


def test_struck_plan_leaves_no_public_rows(plan, staff_client):
    build.entry(plan.activities.get(), returned="Wrong plan", narrative="Misfiled")
    build.visit(list(plan.year.plans.all()))
    submit_form(staff_client, editing.url(plan, "paper_plan"), REASON)
    confirm_correction(correction=PaperCorrection.objects.get(), by=make_person("supervisor"))
    assert not ProgressEntry.objects.visible_to(AnonymousUser()).exists()
    assert not Records(plan.year, plan.year.end).entry_rows()
    for url in ("/en/progress/1403/", "/en/progress/1403/plans/2/history/", "/en/council/decisions/1403-00-01/"):
        assert "/progress/1403/plans/1/" not in Client().get(url).text


def revoke(plan, by):
    return revoke_decision(decision=plan.approved_by, by=by, why="Wrong paper")


def undone_import(plan, by, days):
    entry = build.entry(plan.activities.get(), recorded_at=timezone.now() - dt.timedelta(days=days))
    build.verification(entry, "returned", reason="Trial", is_undo=True, by=by, at=timezone.now())


def test_revoking_after_reports_needs_the_supervisor(plan, staff, supervisor, case):
    for take_back in (
        lambda: withdraw_report(row=build.entry(plan.activities.get()), reason="Mistake", by=staff),
        lambda: withdraw_report(row=build.reading(build.indicator(plan), 1), reason="Mistake", by=staff),
        lambda: undone_import(plan, staff, days=8),
    ):
        with case():
            take_back()
            with pytest.raises(ValidationError, check=lambda error: error.code == "reported"):
                revoke(plan, staff)


def test_supervisor_confirms_a_revocation(plan, staff, staff_client, supervisor_client):
    withdraw_report(row=build.entry(plan.activities.get()), reason="Mistake", by=staff)
    refused = staff_client.get(reverse("admin:council_decision_revoke", args=[plan.approved_by_id]))
    assert f"{PAGE}?revoke" in refused.text
    submit_form(staff_client, f"{PAGE}?revoke", {"reason": "Wrong paper"}, twice=True)
    assert plan.year.plans.approved().count() == 3
    url = f"{PAGE}?confirm={PaperCorrection.objects.get().pk}"
    submit_form(supervisor_client, url, button="Confirm the correction", twice=True).accepted()
    assert ProgramYear.objects.get().state == "planning"
    approve_on_paper(plan.year, staff)
    assert "20 March 2025" in Client().get("/en/progress/1403/plans/1/history/").text


def test_revocation_is_not_queued_over_a_report(plan, staff_client, supervisor):
    build.entry(plan.activities.get())
    assert "already been recorded" in submit_form(staff_client, f"{PAGE}?revoke", {"reason": "Wrong paper"}).text
    assert not PaperCorrection.objects.exists()


def test_report_refuses_a_revocation_outright(plan, staff, supervisor):
    build.entry(plan.activities.get())
    with pytest.raises(ValidationError, match="already been recorded"):
        revoke(plan, staff)


def test_supervisor_asks_for_no_revocation(plan, supervisor_client):
    assert supervisor_client.get(f"{PAGE}?revoke").status_code == 403


def test_trial_import_leaves_the_old_deadline_public(plan, staff, supervisor):
    undone_import(plan, staff, days=1)
    revoke(plan, staff)
    drafts(plan.year, 50)
    drop_draft(plan=plan, by=staff)
    approve_on_paper(plan.year, staff)
    assert "Paper entry revoked" in Client().get("/en/progress/1403/").text
    assert "20 March 2025" in Client().get("/en/council/decisions/1403-00-02/").text


def test_revoked_at_once_without_a_supervisor(plan, staff):
    correct(plan, staff)
    withdraw_report(row=build.entry(plan.activities.get()), reason="Mistake", by=staff)
    revoke(plan, staff)
    [shown] = plan_corrections(plan)
    assert "20 December 2024" in shown.lines[1].before
