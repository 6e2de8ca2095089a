"""Revising and withdrawing a pending amendment, and the decision that was drafted for it."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from accounts.models import User
from actionplans.domain.amendments.amendment_texts import (
    QUOTED_TITLE_LENGTH,
    TEXTS,
    drafted_texts,
    following_amendments,
    proposal_texts,
)
from actionplans.domain.amendments.approval_texts import following_plans
from actionplans.domain.amendments.outdated_texts import redraft_outdated
from actionplans.domain.amendments.snapshots import BUDGET, snapshot_of
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import is_undecided
from actionplans.services.funding import withdraw_funding
from actionplans.services.proposals import save_proposal, withdraw_proposal
from core.governance import gettext as _
from council.models import Decision
from council.services import lock, raise_version
from council.services.tabling import withdraw_unedited

__all__ = [
    "QUOTED_TITLE_LENGTH",
    "TEXTS",
    "drop_empty_proposal",
    "proposal_texts",
    "revise_amendment",
    "withdraw_with_budget",
]


@transaction.atomic
def revise_amendment(*, proposal: PlanProposal, payload: dict[str, Any], reason: str, by: User) -> PlanProposal:
    """Replace what a pending amendment proposes. Raises ValidationError once it is decided or under ballot."""
    meeting, decision = lock(proposal.decision)
    if not is_undecided(decision):
        raise ValidationError(_("The council is no longer deciding on this proposal."))
    plan = ActionPlan.objects.select_for_update(of=("self",)).select_related("year").get(pk=proposal.plan_id)
    proposal.payload, proposal.reason, proposal.before = payload, reason, snapshot_of(plan)
    proposal.full_clean()
    with following_amendments(decision, plan):
        save_proposal(proposal, by)
    raise_version(meeting)
    return proposal


@transaction.atomic
def withdraw_with_budget(*, proposal: PlanProposal, by: User) -> None:
    """Take a plan off its proposal, with the budget lines that were proposed with it. New ones stay as pledges."""
    decision, plan = proposal.decision, proposal.plan
    lines = [line.get("id") for line in proposal.payload.get(BUDGET, [])]
    with following_plans(decision), following_amendments(decision, plan):
        withdraw_proposal(proposal=proposal, by=by)
    own = decision.fundings.filter(plan=plan)
    for funding in own if proposal.act == PlanProposal.Act.APPROVE else own.filter(pk__in=lines):
        withdraw_funding(funding=funding, by=by)
    drop_empty_proposal(decision=decision, plan=plan, by=by)


@transaction.atomic
def drop_empty_proposal(*, decision: Decision, plan: ActionPlan, by: User) -> None:
    """Withdraw the unedited decision that was drafted to amend or stop the plan, once it has nothing left to act on.

    While other plans remain, it is redrafted for them.
    """
    redraft_outdated(decision)
    # The last plan to leave may be one that was only reweighted, so every plan of the year counts.
    withdraw_unedited(decision=decision, drafted_texts=drafted_texts(plan.year), by=by)
