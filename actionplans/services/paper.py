"""Submit, confirm, reject and withdraw corrections. Locks are taken as in an adoption: meeting, year, plan."""

import datetime as dt
from collections.abc import Mapping
from decimal import Decimal
from functools import partial
from typing import Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction

from accounts.models import User
from actionplans import services
from actionplans.domain.amendments.snapshots import REDUCTIONS, Row
from actionplans.domain.defaults import share_weights
from actionplans.domain.paper import rules
from actionplans.domain.paper.changes import changes_of, wording
from actionplans.models import (
    ActionPlan,
    Activity,
    Baseline,
    BaselineActivity,
    BaselineTarget,
    BaselineWords,
    PaperCorrection,
)
from actionplans.services.drafts import hold_open_year
from actionplans.services.dropping import drop_row
from actionplans.services.earlier_approval import check_paper_date
from actionplans.services.funding import APPROVED, PLEDGED, held_all
from actionplans.services.proposed_edits import send_to_council
from actionplans.services.titles import correct_namesakes
from actionplans.services.undoing import release, return_to_draft
from actionplans.services.weights import check_plan_weights
from core.governance import gettext as _
from council.models import Decision, ProgramYear
from council.registries import redating
from council.services import lock, revoke_decision
from council.services.paper_decisions import PERMISSION, Paper, adopt_paper
from filing.audit.dry_run import rehearse
from filing.corrections import write
from filing.frozen import reports_naming
from filing.models import StoredFile
from filing.services import record_change
from persian import clock
from persian.text import normalise

Kind = PaperCorrection.Kind
State = PaperCorrection.State


def hold_approval(year: ProgramYear) -> Decision:
    lock(rules.require_approval(year))
    return rules.require_approval(year)  # it may have been revoked or redated while this waited


@transaction.atomic
def submit_correction(
    *,
    year: ProgramYear,
    kind: str,
    reason: str,
    by: User,
    plan: ActionPlan | None = None,
    payload: Row | None = None,
    weights: Mapping[ActionPlan, Decimal] | None = None,
    scan: StoredFile | None = None,
    amendment: Decision | None = None,
) -> PaperCorrection:
    """Apply it at once, or leave it for the supervisor. Raises ValidationError if it could not be applied now.

    ``amendment``: the paper amendment that a revocation is about, in place of the year's approval.
    """
    if not by.has_perm(PERMISSION):
        raise PermissionDenied
    original = hold_approval(year)
    year = hold_open_year(year)
    if year.paper_corrections.pending().filter(plan=plan).exists():
        raise ValidationError(_("A correction is awaiting confirmation. Withdraw it first."), code="pending")
    correction = PaperCorrection(
        year=year,
        original=amendment or original,
        kind=kind,
        plan_id=plan.pk if plan else None,
        payload=payload or {},
        weights={str(other.pk): str(weight) for other, weight in (weights or {}).items() if weight != other.weight},
        reason=normalise(reason),
        scan=scan,
        recorded_by=by,
        recorded_at=clock.now(),
    )
    correction.full_clean()
    check(correction)
    correction.changes = changes_of(correction)
    correction.save()
    if not rules.needs_confirmation(year):
        apply(correction)
    elif refusals := rehearse(lambda: apply(PaperCorrection.objects.get(pk=correction.pk))).refusals:
        raise ValidationError(refusals)
    record_change(correction, by=by, old="", new=correction.state, why=correction.reason)
    return correction


@transaction.atomic
def confirm_correction(*, correction: PaperCorrection, by: User) -> None:
    """Raises ValidationError unless it still changes exactly what the supervisor was shown."""
    correction = hold_pending(correction)
    require_reviewer(correction, by)
    correction.year = hold_open_year(correction.year)
    check(correction)
    changes = changes_of(correction)
    if [part["digest"] for part in changes] != [part["digest"] for part in correction.changes]:
        text = _("The plans have changed since this correction was entered. Reject it, so that it is entered again.")
        raise ValidationError(text, code="changed")
    correction.changes = changes
    correction.reviewed_by = by
    apply(correction)
    record_change(correction, by=by, old=State.PENDING, new=correction.state)


@transaction.atomic
def reject_correction(*, correction: PaperCorrection, by: User, why: str) -> None:
    correction = hold_pending(correction)
    require_reviewer(correction, by)
    close(correction, State.REJECTED, by=by, why=why)


@transaction.atomic
def withdraw_correction(*, correction: PaperCorrection, by: User, why: str) -> None:
    if not by.has_perm(PERMISSION):
        raise PermissionDenied
    close(hold_pending(correction), State.WITHDRAWN, by=by, why=why)


def close(correction: PaperCorrection, state: str, *, by: User, why: str) -> None:
    correction.state = state
    correction.reviewed_by = by
    correction.note = normalise(why)
    correction.save()
    record_change(correction, by=by, old=State.PENDING, new=state, why=why)


def hold_pending(correction: PaperCorrection) -> PaperCorrection:
    lock(correction.original)
    correction = PaperCorrection.objects.get(pk=correction.pk)
    require_pending(correction)
    return correction


def require_pending(correction: PaperCorrection) -> None:
    if correction.state != State.PENDING:
        raise ValidationError(_("This correction is no longer awaiting confirmation."), code="decided")


def require_reviewer(correction: PaperCorrection, user: User) -> None:
    if not rules.confirmable_by(user).filter(pk=correction.pk).exists():
        raise ValidationError(_("Only a supervisor other than its author can review a correction."), code="reviewer")


def check(correction: PaperCorrection) -> None:
    plan = correction.plan
    if correction.kind == Kind.REVOKE:
        return  # applying it checks everything
    if plan is None:
        day = dt.date.fromisoformat(correction.payload["decided_on"])
        check_paper_date(correction.year, day)
        rules.require_before_amendments(correction.year, day)
        if day == correction.original.adopted_on:
            raise ValidationError({"decided_on": _("You have not changed anything.")})
    elif correction.kind == Kind.AMEND:
        rules.check_amendment(plan, correction.payload)
    elif correction.kind == Kind.ADD:
        rules.check_addition(plan)
    else:
        held_all(plan=plan)  # a payment locks only its budget line
        rules.check_strike(plan)
    for other, weight in other_weights(correction).items():
        rules.require_untouched(other, {"weight": weight})


def other_weights(correction: PaperCorrection) -> dict[ActionPlan, str]:
    others = correction.year.plans.filter(pk__in=list(correction.weights)).order_by("number")
    return {plan: correction.weights[str(plan.pk)] for plan in others}


def apply(correction: PaperCorrection) -> None:
    if correction.kind == Kind.DATE:
        move_date(correction)
    plans = ActionPlan.objects.filter(pk=correction.plan_id) if correction.plan_id else ActionPlan.objects.none()
    titles: Any = plans.values("title", "title_en").first()
    record_entry(correction)
    if titles:
        correct_namesakes(plans.get(), dict(titles), reason=correction.reason, by=correction.recorded_by)
    if correction.kind == Kind.REVOKE:
        revoke_decision(decision=correction.original, by=correction.recorded_by, why=correction.reason)
        return
    correct_pledges(correction)
    year = ProgramYear.objects.get(pk=correction.year_id)
    share_weights(year)
    if year.approved_on:
        check_plan_weights(year, approved_on=year.approved_on, since=max(year.approved_on, year.start))


def record_entry(correction: PaperCorrection) -> None:
    """Record the second paper entry in the name of the correction's author."""
    original = Decision.objects.get(pk=correction.original_id)
    first = original.paper_minutes
    is_public = first.is_public and not correction.scan
    correction.decision = adopt_paper(
        paper=Paper(original.decided_on, original.paper["number"], correction.scan or first.scan, is_public),
        year=correction.year,
        wording=partial(wording, correction),
        link=partial(link, correction),
        by=correction.recorded_by,
        corrects=original,
    )
    correction.state = State.APPLIED
    correction.save()


def link(correction: PaperCorrection, decision: Decision) -> None:
    plan = correction.plan
    by = correction.recorded_by
    if plan is None:
        return
    if correction.kind == Kind.AMEND:
        send_to_council(plan, decision, correction.payload, correction.reason, by)
    elif correction.kind == Kind.ADD:
        services.propose_plans(decision=decision, plans=[plan], by=by, reason=correction.reason)
        for line in plan.fundings.pending().pledged_only():
            services.propose_funding(funding=line, decision=decision, by=by)
    else:
        strike(plan, by=by, why=correction.reason)
    services.propose_weights(decision=decision, weights=other_weights(correction), by=by)


def strike(plan: ActionPlan, *, by: User, why: str) -> None:
    """The council never approved the plan, so it is a draft again. The correction keeps the values of its version."""
    dropped = dropped_activities(plan)
    release_budget(plan, by=by, why=why)
    for model in (BaselineTarget, BaselineActivity, BaselineWords):
        model.objects.filter(baseline__plan=plan).erase_sample()
    Baseline.objects.filter(plan=plan).erase_sample()
    for activity in dropped:
        drop_row(activity, by)
    return_to_draft(plan, by=by, why=why)


def dropped_activities(plan: ActionPlan) -> list[Activity]:
    """Those that a correction removed. They must not come back when the plan is a draft again."""
    current = plan.activities.in_newest_baseline()
    return list(plan.activities.exclude(pk__in=current.values("pk"))) if current.exists() else []


def release_budget(plan: ActionPlan, *, by: User, why: str) -> None:
    """The lines become pledges with their corrected amounts."""
    plan.fundings.approved().update(raised_from=None)
    for funding in held_all(plan=plan, approved__isnull=False):
        record_change(funding, by=by, old=APPROVED, new=PLEDGED, why=why)
        release(funding)


def correct_pledges(correction: PaperCorrection) -> None:
    """A mistyped amount was never pledged either, and a line that falls to 0 was never on the paper."""
    for funding in held_all(pk__in=[row["id"] for row in correction.payload.get(REDUCTIONS, [])]):
        if funding.approved:
            funding.pledged = funding.approved
            funding.save(update_fields=["pledged"])
        elif not funding.payments.exists() and not reports_naming(funding):
            funding.delete()


def move_date(correction: PaperCorrection) -> None:
    """All entries of the paper get the date first, so that they are never out of order."""
    original = correction.original
    by = correction.recorded_by
    old, new = original.decided_on, dt.date.fromisoformat(correction.payload["decided_on"])
    entries = [original, *Decision.objects.adopted().filter(paper_correction__original=original).order_by("pk")]
    for decision in entries:
        write(decision, "adopted_on", new, correction.reason, by)
        decision.adopted_on = new
        decision.save(update_fields=["adopted_on"])
    for decision in entries:
        redating.follow(redating.DateChange(decision, old, new, correction.reason, by))
