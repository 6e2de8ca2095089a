"""A plan's history: edits, corrections, proposals and decisions, each with before, after, who and why."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape

from accounts.models import User
from actionplans.admin.detail.edits import edits_of
from actionplans.admin.detail.proposals import agenda_name, decision_url
from actionplans.domain.amendments.change_lines import Describer, Line
from actionplans.domain.amendments.snapshots import (
    ACTIVITIES,
    BUDGET,
    INDICATORS,
    MODELS,
    NOT_RECORDED,
    PLAN,
    Change,
    Row,
    Snapshot,
    amended,
    diff,
    id_of,
    snapshot_of_baseline,
    values_of,
)
from actionplans.domain.budget.budget_lines import RAISED_FROM, line_changes
from actionplans.domain.paper.history import plan_corrections
from actionplans.models import ActionPlan, Baseline, BaselineActivity, BaselineTarget, Funding, PlanProposal
from core.governance import gettext as _
from core.governance import ngettext
from council.models import Decision
from council.services.moving import MOVED
from filing.models import StateChange, ValueCorrection
from persian.digits import localised
from persian.direction import reference
from persian.jalali import format_day
from persian.numbers import number

Act = PlanProposal.Act


@dataclass
class Event:
    """``day`` is shown and ``at`` sorts: a decision is dated by its meeting, but may be recorded later."""

    at: dt.datetime
    title: str
    icon: str
    tone: str = ""
    by: User | None = None
    why: str = ""
    note: str = ""
    url: str = ""
    day: dt.date | None = None
    is_paper_correction: bool = False
    changes: list[Change] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)


def history_of(plan: ActionPlan, user: User) -> list[Event]:
    """Newest first, in a fixed number of queries."""
    council = CouncilHistory(plan, user)
    recorded = [*correction_events(plan), *council.decision_events()]
    events = [*edit_events(plan, recorded, increases(council.records)), *budget_events(plan), *recorded]
    if user.has_perm("council.view_decision"):
        events = [*council.proposal_events(), *council.outcome_events(), *events]
    if any(decision.paper for decision in council.decisions.values()):
        events = [*(event for event in events if not event.is_paper_correction), *paper_events(plan, user)]
    events.sort(key=lambda event: (event.icon != "plus", event.at))
    describer = Describer()
    for event in events:
        event.lines = event.lines or describer.lines(event.changes)
    return events[::-1]


def paper_events(plan: ActionPlan, user: User) -> Iterator[Event]:
    """They replace the proposal and the adoption through which a paper correction is recorded."""
    for one in plan_corrections(plan):
        decision: Any = one.decision
        lines = [
            Line(row.what, row.where, escape(row.before), escape(row.after), row.before, row.after, row.note)
            for row in one.lines
        ]
        title = _("Corrected by the office")
        url = decision_url(decision, user)
        yield Event(decision.recorded_at, title, "edit", "run", decision.recorded_by, one.reason, url=url, lines=lines)


def corrects_paper(decision: Decision | None) -> bool:
    return bool(decision and decision.paper and "corrects" in decision.paper)


def increases(proposals: list[Any]) -> dict[int, int]:
    """The budget rows by which these proposals raise an approved line, each with the line's amount before."""
    rows = [row for proposal in proposals for row in proposal.payload.get(BUDGET, [])]
    return {row["id"]: row[RAISED_FROM] for row in rows if row.get(RAISED_FROM) is not None}


def edit_events(plan: ActionPlan, recorded: list[Event], raised: dict[int, int]) -> Iterator[Event]:
    """Decisions and corrections write historical records too; those have their own events."""
    told = [change for event in recorded for change in event.changes]

    def is_told(change: Change) -> bool:
        if change.kind == BUDGET and id_of(change.key) in raised:
            return True
        if not change.field:
            return change.kind != BUDGET
        if change.field in ("weight", "start"):
            return True  # only a decision changes them, and a record holds None for a default
        same = [one for one in told if (one.key, one.field) == (change.key, change.field)]
        return any(one.after == change.after and one.before in (change.before, NOT_RECORDED) for one in same)

    for edit in edits_of(plan):
        changes = [change for change in edit.changes if not (edit.was_approved and is_told(change))]
        if edit.is_creation:
            at = min([edit.at, *(event.at for event in recorded)])
            yield Event(at, _("Plan created"), "plus", by=edit.by, changes=changes if edit.by else [])
        elif changes:
            text = ngettext("%(count)s change saved", "%(count)s changes saved", len(changes))
            yield Event(edit.at, text % {"count": number(len(changes))}, "check", "ok", edit.by, changes=changes)


def correction_events(plan: ActionPlan) -> Iterator[Event]:
    kinds = {MODELS[kind]._meta.label_lower: kind for kind in (PLAN, ACTIVITIES, INDICATORS)}
    own = Q(object_key=plan.key) | Q(object_key__startswith=f"{plan.key}/")
    for row in ValueCorrection.objects.filter(own, model__in=kinds).select_related("by"):
        kind = kinds[row.model]
        key = PLAN if kind == PLAN else f"{kind}:{row.object_key.rpartition('/')[2].lstrip('i')}"
        change = Change(key, row.field, row.former, row.value, {})
        yield Event(row.at, _("Correction published"), "edit", "run", row.by, row.reason, changes=[change])


def budget_events(plan: ActionPlan) -> Iterator[Event]:
    """Budget lines whose payments were ended or resumed."""
    last: dict[int, Any] = {}
    records = Funding.history.filter(plan_id=plan.pk, approved__isnull=False).select_related("history_user")
    for record in records.order_by("history_id"):
        if record.ended_on != last.get(record.id):
            title = _("Payments of a budget line ended") if record.ended_on else _("Payments of a budget line resumed")
            row = values_of(BUDGET, record) | {"pledged": record.approved}
            change = Change(f"{BUDGET}:{record.id}", "", None, row, row)
            changes = [change.reversed() if record.ended_on else change]
            yield Event(
                record.history_date, title, "check", "", record.history_user, record.ended_because, changes=changes
            )
        last[record.id] = record.ended_on


def format_adoption_note(decision: Decision, proposal: PlanProposal | None, baseline: Baseline | None) -> str:
    notes = [_("Decision %(number)s") % {"number": reference(decision.number)}]
    if baseline:
        notes.append(_("Version %(number)s") % {"number": localised(baseline.version)})
    if proposal and proposal.act == Act.STOP:
        day = proposal.payload.get("stopped_on")
        stops_on = dt.date.fromisoformat(day) if day else decision.adopted_on
        notes.append(_("Stops on %(day)s") % {"day": format_day(stops_on)})
    if decision.is_paper_amendment:
        notes.append(decision.paper_note)
    return " · ".join(notes)


class CouncilHistory:
    """The proposals and decisions that name a plan or its budget."""

    def __init__(self, plan: ActionPlan, user: User) -> None:
        self.plan = plan
        self.user = user
        self.proposals = {row.decision_id: row for row in plan.proposals.all()}
        records = PlanProposal.history.filter(plan_id=plan.pk).select_related("history_user")
        self.records = list(records.order_by("history_id"))
        self.baselines = list(Baseline.ever.filter(plan=plan).select_related("words").order_by("version"))
        self.snapshots = self.read_snapshots()
        self.approved_lines: dict[int, dict[int, Row]] = defaultdict(dict)
        for record in Funding.history.filter(plan_id=plan.pk, approved__isnull=False).order_by("history_id"):
            row = values_of(BUDGET, record) | {"pledged": record.approved}
            self.approved_lines[record.decision_id].setdefault(record.id, row)  # later records may have lowered it
        keys = {*self.proposals, *self.approved_lines, *(row.decision_id for row in [*self.records, *self.baselines])}
        related = ("agenda_item__meeting__year", "recorded_by", "revocation__by")
        self.decisions = Decision.objects.select_related(*related).order_by("pk").in_bulk(keys)

    def read_snapshots(self) -> dict[int, Snapshot]:
        rows: dict[str, dict[int, list[Any]]] = {"activity": defaultdict(list), "indicator": defaultdict(list)}
        for model, name in ((BaselineActivity, "activity"), (BaselineTarget, "indicator")):
            for row in model.ever.filter(baseline__plan=self.plan).select_related(name):
                rows[name][row.baseline_id].append(row)
        return {
            one.pk: snapshot_of_baseline(one, rows["activity"][one.pk], rows["indicator"][one.pk])
            for one in self.baselines
        }

    def baseline_before(self, decision: Decision) -> Snapshot | None:
        """The baseline that was in force when the council decided."""
        found = None
        for baseline in self.baselines:
            if baseline.decision_id == decision.pk or baseline.in_force_on > decision.decided_on:
                break
            revocation = getattr(self.decisions[baseline.decision_id], "revocation", None)
            if revocation is None or (decision.recorded_at and revocation.at > decision.recorded_at):
                found = self.snapshots[baseline.pk]
        return found

    def changes_of(self, proposal: Any, decision: Decision | None) -> list[Change]:
        before = proposal.before or (decision and self.baseline_before(decision))
        return diff(before, amended(before, proposal.payload)) if before and proposal.act != Act.APPROVE else []

    def decision_events(self) -> Iterator[Event]:
        for decision in self.decisions.values():
            if decision.state != Decision.State.ADOPTED:
                continue
            event = self.adoption(decision)
            if event is None:
                continue
            yield event
            if revocation := getattr(decision, "revocation", None):
                title = _("Decision %(number)s revoked") % {"number": reference(decision.number)}
                changes = [change.reversed() for change in event.changes]
                yield Event(
                    revocation.at,
                    title,
                    "council",
                    "late",
                    revocation.by,
                    revocation.reason,
                    url=event.url,
                    changes=changes,
                )

    def adoption(self, decision: Decision) -> Event | None:
        proposal = self.proposals.get(decision.pk)
        budget_lines = self.get_approved_budget(decision, proposal)
        baseline = next((row for row in self.baselines if row.decision_id == decision.pk), None)
        if not (proposal or baseline or budget_lines):
            return None  # the plan was taken off this decision before the vote
        changes = self.get_adopted_changes(decision, proposal, baseline)
        decision.open_to(self.user)
        reason = "" if decision.is_closed or proposal is None else proposal.reason
        midnight = dt.datetime.combine(decision.decided_on, dt.time.min, timezone.get_default_timezone())
        return Event(
            decision.recorded_at or midnight,
            self.get_adoption_title(decision, proposal, changes_plan=bool(baseline or changes)),
            "flag",
            by=decision.recorded_by,
            why=reason or decision.shown_text,
            note=format_adoption_note(decision, proposal, baseline),
            url=decision_url(decision, self.user),
            day=decision.adopted_on,
            changes=changes + line_changes({BUDGET: budget_lines}),
            is_paper_correction=corrects_paper(decision),
        )

    def get_approved_budget(self, decision: Decision, proposal: PlanProposal | None) -> list[Row]:
        """Return the budget lines that the decision approved, an increase with the line's amount before it."""
        raised = increases([proposal]) if proposal else {}
        return [row | {RAISED_FROM: raised.get(pk)} for pk, row in self.approved_lines[decision.pk].items()]

    def get_adopted_changes(
        self, decision: Decision, proposal: PlanProposal | None, baseline: Baseline | None
    ) -> list[Change]:
        """Return what the decision changed, apart from the budget lines that it approved."""
        if proposal:
            return self.changes_of(proposal, decision) + line_changes(proposal.payload | {BUDGET: []})
        before = self.baseline_before(decision)
        if before and baseline:
            return diff(before, self.snapshots[baseline.pk])
        return []

    def get_adoption_title(self, decision: Decision, proposal: PlanProposal | None, *, changes_plan: bool) -> str:
        if proposal and proposal.act == Act.STOP:
            return _("Stopped by the council")
        if not changes_plan:
            return _("Budget approved by the council")
        is_approval = proposal.act == Act.APPROVE if proposal else self.baseline_before(decision) is None
        return _("Approved by the council") if is_approval else _("Amended by the council")

    def proposal_events(self) -> Iterator[Event]:
        """Each version of each proposal. One from before proposals had a history is shown as it is now."""
        with_history = {record.id for record in self.records}
        for proposal in self.proposals.values():
            decision = self.decisions[proposal.decision_id]
            if proposal.pk not in with_history and decision.state != Decision.State.ADOPTED:
                day = min(decision.decided_on, timezone.localdate())
                at = dt.datetime.combine(day, dt.time.min, timezone.get_default_timezone())
                yield self.proposal_event(proposal, decision, at, None)
        now_on = {proposal.pk: key for key, proposal in self.proposals.items()}
        for record in self.records:
            current = self.decisions.get(now_on.get(record.id, record.decision_id))
            at = (
                min(record.history_date, current.recorded_at)
                if current and current.recorded_at
                else record.history_date
            )
            event = self.proposal_event(record, current, at, record.history_user)
            if record.history_type == "-":
                if record.act == Act.AMEND and self.user.has_perm("actionplans.propose_plan"):
                    event.note = _("Edit and propose again")
                    event.url = reverse("admin:actionplans_edit", args=[self.plan.pk], query={"again": record.id})
                yield replace(event, title=_("Proposal withdrawn"), tone="", why="", changes=[])
            elif record.history_type == "~":
                yield replace(event, title=_("Proposal revised"))
            else:
                yield event

    def proposal_event(self, proposal: Any, decision: Decision | None, at: dt.datetime, by: User | None) -> Event:
        changes = self.changes_of(proposal, decision) + line_changes(proposal.payload)
        titles = {
            Act.APPROVE: _("Proposed to the council for approval"),
            Act.STOP: _("Stop proposed to the council"),
            Act.AMEND: ngettext(
                "%(count)s change proposed to the council", "%(count)s changes proposed to the council", len(changes)
            ),
        }
        title = titles[proposal.act] % {"count": number(len(changes))}
        note, url = (agenda_name(decision), decision_url(decision, self.user)) if decision else ("", "")
        return Event(
            at,
            title,
            "council",
            "risk",
            by,
            proposal.reason,
            note,
            url,
            changes=changes,
            is_paper_correction=corrects_paper(decision),
        )

    def outcome_events(self) -> Iterator[Event]:
        """Proposals that were rejected, deferred, withdrawn or moved, from the audit log."""
        titles = {
            Decision.State.REJECTED: _("Rejected by the council"),
            Decision.State.DEFERRED: _("Deferred by the council"),
            Decision.State.WITHDRAWN: _("Proposal withdrawn"),
            MOVED: _("Proposal moved to another meeting"),
        }
        alive = {proposal.pk for proposal in self.proposals.values()}
        linked = {*self.proposals, *(record.decision_id for record in self.records if record.id in alive)}
        decisions = {f"proposal/{key}": self.decisions[key] for key in linked if key in self.decisions}
        entries = StateChange.objects.filter(model="council.decision", object_key__in=decisions, new__in=titles)
        for entry in entries.select_related("by").order_by("pk"):
            url = decision_url(decisions[entry.object_key], self.user)
            why = "" if entry.new == MOVED else entry.why
            tone = "late" if entry.new == Decision.State.REJECTED else ""
            yield Event(entry.at, titles[entry.new], "council", tone, entry.by, why, url=url)
