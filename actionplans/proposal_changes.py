"""The before-and-after description of an amendment, for its review page and wherever the council shows a proposal."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from django.utils import translation
from django.utils.translation import gettext as _

from actionplans.change_lines import Describer, Line
from actionplans.models import Baseline, Funding, Indicator, PlanProposal
from actionplans.snapshots import (
    BUDGET,
    INDICATORS,
    MEANING,
    REDUCTIONS,
    Change,
    Row,
    Snapshot,
    id_of,
    proposed_changes,
    redefined,
    snapshot_of,
    snapshot_of_baseline,
    values_of,
)
from council.models import Decision
from council.subjects import Difference, ShownDifference
from council.subjects.values import LANGUAGES

SAME_LINE = ("institution", "kind", "subject")


def retired_by(plan_id: int, before: Snapshot, payload: Row) -> set[int]:
    """The numbers of the indicators that adopting the payload now would retire: their readings keep their meaning."""
    rows = Indicator.objects.filter(plan=plan_id, number__in=redefined(before, payload), readings__isnull=False)
    return set(rows.values_list("number", flat=True))


def amendment_changes(plan_id: int, before: Snapshot, payload: Row) -> list[Change]:
    """What a pending amendment changes. A budget line that tops up an approved one reads as a higher amount."""
    changes = proposed_changes(before, payload)
    if not payload.get(BUDGET) and not payload.get(REDUCTIONS):
        return changes
    rows = Funding.objects.approved().filter(plan=plan_id)
    approved = {f"{BUDGET}:{row.pk}": values_of(BUDGET, row) | {"pledged": row.approved} for row in rows}
    return [against_budget(change, approved) if change.kind == BUDGET else change for change in changes]


def against_budget(change: Change, approved: Snapshot) -> Change:
    """Also applies the change to ``approved``, so that a further change of the same line starts from its result."""
    if change.field:
        approved.get(change.key, {})["pledged"] = change.after
        return replace(change, row=approved.get(change.key, change.row))
    same = [row for row in approved.values() if all(row[name] == change.row[name] for name in SAME_LINE)]
    if not same:
        return change
    total = sum(row["pledged"] for row in same)
    same[0]["pledged"] += change.row["pledged"]
    return Change(change.key, "pledged", total, total + change.row["pledged"], change.row)


def amendment_lines(changes: Sequence[Change], retired: Collection[int]) -> list[Line]:
    lines, left = Describer().lines(changes), set(retired)
    for place, change in enumerate(changes):
        if change.kind == INDICATORS and change.field in MEANING and id_of(change.key) in left:
            left -= {id_of(change.key)}
            note = _("This indicator is retired with its readings, and a new one starts without readings.")
            lines[place] = replace(lines[place], note=note)
        elif short := change.row.get(f"short_{change.field}"):
            lines[place] = replace(lines[place], note=_("The short title “%(title)s” is removed.") % {"title": short})
    return lines


def differences(proposal: PlanProposal, decision: Decision) -> list[Difference]:
    """In both languages. Those of an adopted decision are rebuilt, for one that did not store them."""
    retired: set[int] = set()
    lines = decision.fundings.filter(plan=proposal.plan_id).order_by("pk")
    payload = proposal.payload | {BUDGET: [values_of(BUDGET, row) | {"id": row.pk} for row in lines]}
    if decision.state == Decision.State.ADOPTED:
        before = proposal.before or replaced_baseline(proposal)
        changes = proposed_changes(before, payload)
    else:
        before = snapshot_of(proposal.plan)
        changes = amendment_changes(proposal.plan_id, before, payload)
        retired = retired_by(proposal.plan_id, before, payload)
    texts = {}
    for language in LANGUAGES:
        with translation.override(language):
            texts[language] = [as_row(line) for line in amendment_lines(changes, retired)]
    return [
        Difference(*compared(change), persian, english)
        for change, persian, english in zip(changes, texts["fa"], texts["en"], strict=True)
    ]


def compared(change: Change) -> tuple[str, object]:
    """A new budget line is compared as a linked item of its own, whatever else is approved in the meantime."""
    is_new_line = change.kind == BUDGET and (not change.field or change.after > change.before)
    return ("", None) if is_new_line else (f"{change.key}/{change.field}", change.after)


def as_row(line: Line) -> ShownDifference:
    return ShownDifference(line.label, line.where, line.old, line.new, line.note or line.details)


def replaced_baseline(proposal: PlanProposal) -> Snapshot:
    own = Baseline.ever.filter(plan=proposal.plan_id, decision=proposal.decision_id).values("version")[:1]
    baseline = proposal.plan.baselines.filter(version__lt=own).select_related("words").order_by("version").last()
    if baseline is None:
        return snapshot_of(proposal.plan)
    activities, targets = baseline.activities.select_related("activity"), baseline.targets.select_related("indicator")
    return snapshot_of_baseline(baseline, activities, targets)
