"""What the editor opens: the current plan, its pending proposal, and how much of it this user may change."""

import datetime as dt
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from django.db.models import Max, QuerySet

from accounts.models import User
from actionplans.domain.amendments.snapshots import (
    ACTIVITIES,
    BUDGET,
    INDICATORS,
    MANY_TO_MANY,
    MODELS,
    PLAN,
    REDUCTIONS,
    Row,
    Snapshot,
    amended,
    plain,
    snapshot_of,
    values_of,
)
from actionplans.domain.budget.budget_lines import LOWERED_FROM, RAISED_FROM, is_same_line
from actionplans.domain.paper.rules import may_correct
from actionplans.domain.plan_numbers import next_number
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.models.undecided import is_undecided, undecided
from core import cluster_settings
from council.models import Meeting, ProgramYear
from persian.jalali import today

PROPOSE = "propose"  # of a budget line: it goes to the council with the amendment
PLEDGE_ONLY = "pledge_only"  # of a new budget line: it is saved without going to the council
STATUS = "status"  # of a budget line
PARTS = "parts"  # of an approved line: the id, amount and payments of each of its rows, oldest first
ADDED = "added"  # of an approved line: the rows that the pending amendment adds to it
APPROVED = "approved"
LOCKED = "locked"
ELSEWHERE = "elsewhere"
OPEN = "open"
MAY_ADD_FUNDER = "council.add_institution"
MAY_PROPOSE = ("actionplans.propose_plan", "council.add_agendaitem", "council.add_decision")


class Mode(StrEnum):
    DRAFT = "draft"  # everything is saved directly
    AMEND = "amend"  # everything can be changed, some of it by the council
    DETAILS = "details"  # no amendment is possible: day-to-day details, pledges and corrections
    CORRECTIONS = "corrections"  # the year is closed


@dataclass(frozen=True)
class Workspace:
    """A plan as one user may edit it now."""

    plan: ActionPlan
    mode: Mode
    kinds: list[str]  # the kinds of row that the user may edit: activities, indicators, budget
    current: Snapshot  # the values in force
    shown: Snapshot  # the values in force, with the pending amendment applied
    pending: PlanProposal | None = None
    may_add_funder: bool = False

    @property
    def can_reach_council(self) -> bool:
        return self.pending is not None or council_can_amend(self.plan)

    @property
    def version(self) -> tuple[Any, ...]:
        return self.mode, self.current, self.shown, self.pending and self.pending.decision_id


def may_edit(plan: ActionPlan, user: User) -> bool:
    is_stale_draft = plan.is_draft and plan.year.state == ProgramYear.State.CLOSED
    return user.has_perm("actionplans.change_actionplan") and not is_stale_draft and not plan.is_under_ballot


def find_pending_proposal(plan: ActionPlan) -> PlanProposal | None:
    rows = plan.proposals.filter(undecided()).select_related("decision__agenda_item__meeting__year")
    found: PlanProposal | None = rows.order_by("pk").last()
    return found


def get_last_amendment_day(plan: ActionPlan) -> dt.date:
    """The last day on which the council can amend the plan."""
    day: dt.date = min(plan.year.end, plan.stopped_on - dt.timedelta(days=1)) if plan.stopped_on else plan.year.end
    return day


def get_first_amendment_day(plan: ActionPlan) -> dt.date:
    """A decision cannot be dated before the baseline that it replaces."""
    day: dt.date = plan.baselines.aggregate(day=Max("in_force_on"))["day"] or plan.year.start
    return day


def find_open_meetings(plan: ActionPlan) -> QuerySet[Meeting]:
    """The meetings that can still adopt an amendment of the plan, by date."""
    rows = Meeting.objects.filter(
        state__in=Meeting.OPEN, held_on__range=(get_first_amendment_day(plan), get_last_amendment_day(plan))
    )
    found: QuerySet[Meeting] = rows.select_related("year").order_by("held_on", "pk")
    return found


def choose_mode(plan: ActionPlan, user: User, pending: PlanProposal | None) -> Mode:
    if plan.is_draft:
        return Mode.DRAFT
    if plan.year.state == ProgramYear.State.CLOSED:
        return Mode.CORRECTIONS
    is_amendable = plan.is_in_progress or has_deferred_stop(plan)
    if not is_amendable or not user.has_perms(MAY_PROPOSE):
        return Mode.DETAILS
    if pending:
        # A plan has one open proposal at a time, so a proposed stop leaves no room for an amendment.
        return Mode.AMEND if pending.act == PlanProposal.Act.AMEND else Mode.DETAILS
    return Mode.AMEND if council_can_amend(plan) or may_correct(plan, user) else Mode.DETAILS


def council_can_amend(plan: ActionPlan) -> bool:
    """A meeting can be entered after the year's end. A year that was kept wholly on paper is corrected instead."""
    if today() <= get_last_amendment_day(plan):
        return True
    set_up_on = getattr(cluster_settings.cluster(), "set_up_on", None)
    ended_before_setup = set_up_on is not None and plan.year.end < set_up_on
    is_paper_year = ended_before_setup and plan.approved_by is not None and plan.approved_by.paper
    return not is_paper_year or find_open_meetings(plan).exists()


def has_deferred_stop(plan: ActionPlan) -> bool:
    """Whether the council could meet between its decision to stop the plan and the stop date."""
    decided_on = plan.stopped_by.adopted_on if plan.stopped_by else None
    return decided_on is not None and decided_on <= get_last_amendment_day(plan)


def can_add_rows(kind: str, mode: Mode) -> bool:
    """Whether rows of this kind can be added and removed. A pledge needs no amendment."""
    return mode in (Mode.DRAFT, Mode.AMEND) or (kind == BUDGET and mode == Mode.DETAILS)


def list_editable_kinds(user: User, mode: Mode) -> list[str]:
    kinds = [ACTIVITIES, INDICATORS]
    if mode == Mode.DRAFT or (mode != Mode.CORRECTIONS and user.has_perm("actionplans.propose_funding")):
        kinds.append(BUDGET)
    verbs = ("add", "change", "delete")
    return [
        kind
        for kind in kinds
        if user.has_perms([f"actionplans.{verb}_{MODELS[kind]._meta.model_name}" for verb in verbs])
    ]


def open_plan(plan: ActionPlan, user: User) -> Workspace:
    pending = find_pending_proposal(plan)
    mode = choose_mode(plan, user, pending)
    if mode != Mode.AMEND:
        pending = None
    current = snapshot_of(plan)
    current[PLAN] |= {name: plain(getattr(plan, name).all()) for name in MANY_TO_MANY}
    current |= read_budget_lines(plan, pending)
    shown = apply_proposal(current, pending.payload) if pending else current
    return Workspace(
        plan, mode, list_editable_kinds(user, mode), current, shown, pending, user.has_perm(MAY_ADD_FUNDER)
    )


def open_new_plan(year: ProgramYear, user: User) -> Workspace:
    """An unsaved draft with the year's next number."""
    plan = ActionPlan(year=year, number=next_number(year))
    current: Snapshot = {PLAN: values_of(PLAN, plan) | {"weight": None} | {name: [] for name in MANY_TO_MANY}}
    return Workspace(
        plan, Mode.DRAFT, list_editable_kinds(user, Mode.DRAFT), current, current, None, user.has_perm(MAY_ADD_FUNDER)
    )


def read_budget_lines(plan: ActionPlan, pending: PlanProposal | None) -> Snapshot:
    """One row for each approved line, whatever was added to it, and one for each pledge."""
    fundings = plan.fundings.with_paid().select_related("decision__agenda_item__meeting").order_by("pk")
    lines: Snapshot = {}
    approved_first = sorted(fundings, key=lambda row: row.is_open)
    for funding in approved_first:
        key = f"{BUDGET}:{funding.pk}"
        row = read_budget_line(funding, pending)
        line = next((one for one in lines.values() if one[STATUS] == APPROVED and is_same_line(one, row)), None)
        if not funding.is_open:
            line = line or lines.setdefault(key, row | {"pledged": 0, PARTS: [], ADDED: []})
            line["pledged"] += funding.approved
            line[PARTS].append({"id": funding.pk, "amount": funding.approved, "paid": int(funding.paid)})
        elif line and row.get(PROPOSE):
            line[ADDED].append(values_of(BUDGET, funding) | {"id": funding.pk, RAISED_FROM: funding.raised_from})
        elif funding.raised_from is None:
            lines[key] = row
    return lines


def read_budget_line(funding: Funding, pending: PlanProposal | None) -> Row:
    row = values_of(BUDGET, funding)
    if funding.approved is not None:
        return row | {STATUS: APPROVED, "pledged": funding.approved}
    if funding.is_under_ballot:
        return row | {STATUS: LOCKED}
    is_proposed_here = pending is not None and funding.decision_id == pending.decision_id
    if is_undecided(funding.decision) and not is_proposed_here:
        return row | {STATUS: ELSEWHERE}
    return row | {STATUS: OPEN, PROPOSE: is_proposed_here}


def apply_proposal(current: Snapshot, payload: Row) -> Snapshot:
    """The plan with the amendment applied. Each approved line has the amount that was typed for it."""
    values = amended(current, payload)
    for line in values.values():
        if line.get(STATUS) == APPROVED:
            line["pledged"] = compute_proposed_amount(line, payload.get(REDUCTIONS, []), line[ADDED])
    return values


def compute_proposed_amount(line: Row, reductions: list[Row], added: list[Row]) -> int:
    """A reduction of a row whose amount has changed since is left out."""
    amounts = {part["id"]: part["amount"] for part in line[PARTS]}
    cuts = [row for row in reductions if amounts.get(row["id"]) == row["before"]]
    starts = [*(row.get(LOWERED_FROM) for row in cuts), *(row.get(RAISED_FROM) for row in added), line["pledged"]]
    start = next(rials for rials in starts if rials is not None)
    return int(start + sum(row["pledged"] for row in added) - sum(row["before"] - row["after"] for row in cuts))


def apply_earlier_proposal(workspace: Workspace, proposal: PlanProposal) -> Snapshot:
    """The form's values for proposing again what the council rejected, deferred or never reached."""
    values = apply_proposal(workspace.current, proposal.payload)
    for line in proposal.payload.get(BUDGET, []):
        row = values.get(f"{BUDGET}:{line.get('id')}", {})
        if row.get(STATUS) == OPEN:
            row[PROPOSE] = True
        is_increase = line.get(RAISED_FROM) is not None
        if not is_increase:
            continue
        for approved in values.values():
            if approved.get(STATUS) == APPROVED and is_same_line(approved, line):
                approved["pledged"] = line[RAISED_FROM] + line["pledged"]
    return values
