"""Puts the edits of an approved plan on a proposed decision, with the budget lines that they add."""

from typing import Any

from accounts.models import User
from actionplans import services
from actionplans.domain.amendments.snapshots import ACTIVITIES, BUDGET, MODELS, PLAN, Row, attributes, id_of, kind_of
from actionplans.domain.budget.budget_lines import RAISED_FROM
from actionplans.domain.defaults import fill_blanks, record_dates
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.services.baselines import save_changed
from actionplans.services.redrafting import redrafting
from council.models import Decision
from council.services import raise_version


def stored_row(plan: ActionPlan, key: str) -> Any:
    kind = kind_of(key)
    if kind == PLAN:
        return plan
    rows = MODELS[kind].objects.select_for_update().filter(plan=plan)
    return rows.get(pk=id_of(key)) if kind == BUDGET else rows.get(number=id_of(key))


def add_row(plan: ActionPlan, kind: str, values: Row) -> Any:
    row = MODELS[kind](plan=plan, **attributes(kind, values))
    if kind != BUDGET:
        row.number = plan.next_number(MODELS[kind])
    if kind == ACTIVITIES:
        fill_blanks(row, plan.year)
        record_dates(row, plan.year)
    row.full_clean()
    row.save()
    return row


def send_to_council(plan: ActionPlan, decision: Decision, payload: Row, reason: str, by: User) -> None:
    """Make ``payload`` the plan's amendment on this decision; an empty one takes the plan off it."""
    pending = plan.proposals.filter(decision=decision).first()
    lines = [line | {"id": propose_line(plan, decision, line, by).pk} for line in payload.get(BUDGET, [])]
    if pending:
        for funding in plan.fundings.filter(decision=decision).exclude(pk__in=[line["id"] for line in lines]):
            services.withdraw_funding(funding=funding, by=by)
    payload = payload | ({BUDGET: lines} if lines else {})
    if pending and payload:
        services.revise_amendment(proposal=pending, payload=payload, reason=reason, by=by)
    elif pending:
        services.withdraw_proposal(proposal=pending, by=by)
    elif payload:
        act = PlanProposal.Act.AMEND
        services.propose_plans(decision=decision, plans=[plan], act=act, payload=payload, reason=reason, by=by)
    raise_version(decision.agenda_item.meeting)


def propose_line(plan: ActionPlan, decision: Decision, line: Row, by: User) -> Funding:
    funding: Funding
    if "id" in line:
        funding = stored_row(plan, f"{BUDGET}:{line['id']}")
        with redrafting(decision):
            save_changed(funding, attributes(BUDGET, line))
    else:
        funding = add_row(plan, BUDGET, line)
    if line.get(RAISED_FROM) is not None:
        Funding.objects.filter(pk=funding.pk).update(raised_from=line[RAISED_FROM])
    if funding.decision_id != decision.pk:
        services.propose_funding(funding=funding, decision=decision, by=by)
    return funding
