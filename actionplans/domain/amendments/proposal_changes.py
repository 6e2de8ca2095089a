"""The before-and-after description of an amendment, for its review page and wherever the council shows a proposal."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from django.db.models import Q
from django.utils import translation
from django.utils.translation import gettext as _

from actionplans.domain.amendments.change_lines import Describer, Line
from actionplans.domain.amendments.snapshots import (
    BUDGET,
    INDICATORS,
    REDUCTIONS,
    REPLACED,
    Change,
    Row,
    Snapshot,
    changes_wording,
    id_of,
    proposed_changes,
    redefined,
    snapshot_of,
    snapshot_of_baseline,
    values_of,
)
from actionplans.domain.budget.budget_lines import is_same_line
from actionplans.models import Baseline, Funding, Indicator, PlanProposal
from council.models import Decision
from council.registries.subjects import Difference, ShownDifference
from council.registries.subjects.values import LANGUAGES


def retired_by(plan_id: int, before: Snapshot, payload: Row) -> set[int]:
    """The numbers of the indicators that adopting the payload now would retire: their readings keep their meaning."""
    if REPLACED in payload:
        return set(payload[REPLACED])
    has_past = Q(readings__isnull=False) | Q(copied_from__isnull=False) | Q(copies__isnull=False)
    rows = Indicator.objects.filter(has_past, plan=plan_id, number__in=redefined(before, payload))
    return set(rows.values_list("number", flat=True))


def amendment_changes(plan_id: int, before: Snapshot, payload: Row) -> list[Change]:
    """What a pending amendment changes. An approved budget line is one row, with its whole amount."""
    changes = proposed_changes(before, payload)
    if not payload.get(BUDGET) and not payload.get(REDUCTIONS):
        return changes
    rows = Funding.objects.approved().filter(plan=plan_id)
    approved = {f"{BUDGET}:{row.pk}": values_of(BUDGET, row) | {"pledged": row.approved} for row in rows}
    found: list[Change] = []
    for change in changes:
        new = against_budget(change, approved) if change.kind == BUDGET else change
        same = [one for one in found if one.field == new.field == "pledged" and one.row is new.row]
        if same:
            found[found.index(same[0])] = replace(same[0], after=new.after)
        else:
            found.append(new)
    return found


def against_budget(change: Change, approved: Snapshot) -> Change:
    """Also applies the change to ``approved``, so that a further change of the same line starts from its result."""
    own = approved.get(change.key) if change.field else change.row
    same = [row for row in approved.values() if own and is_same_line(row, own)]
    if not same:
        return change
    total = sum(row["pledged"] for row in same)
    difference = change.after - change.before if change.field else change.row["pledged"]
    same[0]["pledged"] += difference
    return Change(change.key, "pledged", total, total + difference, same[0])


def amendment_lines(changes: Sequence[Change], retired: Collection[int], *, was_asked: bool = False) -> list[Line]:
    """``was_asked``: the author has said of each reworded indicator whether it is still the same."""
    lines = Describer().lines(changes)
    noted = set()
    for place, change in enumerate(changes):
        if changes_wording(change) and change.key not in noted:
            noted.add(change.key)
            if id_of(change.key) in retired:
                note = _(
                    "This indicator is retired with its readings. The new one does not take over its starting value "
                    "or automatic count."
                )
                lines[place] = replace(lines[place], note=note)
            elif was_asked:
                lines[place] = replace(lines[place], note=_("It measures the same thing and keeps its readings."))
        elif short := change.row.get(f"short_{change.field}"):
            lines[place] = replace(lines[place], note=_("The short title “%(title)s” is removed.") % {"title": short})
    return lines


def differences(proposal: PlanProposal, decision: Decision) -> list[Difference]:
    """In both languages. Those of an adopted decision are rebuilt, for one that did not store them."""
    retired: set[int] = set(proposal.payload.get(REPLACED, []))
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
            texts[language] = [
                as_row(line) for line in amendment_lines(changes, retired, was_asked=REPLACED in payload)
            ]
    return [
        Difference(*compared(change, payload), persian, english)
        for change, persian, english in zip(changes, texts["fa"], texts["en"], strict=True)
    ]


def compared(change: Change, payload: Row) -> tuple[str, object]:
    """A new budget line is compared as a linked item of its own, whatever else is approved in the meantime."""
    is_new_line = change.kind == BUDGET and (not change.field or change.after > change.before)
    if change.kind == INDICATORS and id_of(change.key) in payload.get(REPLACED, []):
        return f"{change.key}/{REPLACED}/{change.field}", change.after
    return ("", None) if is_new_line else (f"{change.key}/{change.field}", change.after)


def as_row(line: Line) -> ShownDifference:
    return ShownDifference(line.label, line.where, line.old, line.new, line.note or line.details)


def replaced_baseline(proposal: PlanProposal) -> Snapshot:
    own = Baseline.ever.filter(plan=proposal.plan_id, decision=proposal.decision_id).values("version")[:1]
    baseline = proposal.plan.baselines.filter(version__lt=own).select_related("words").order_by("version").last()
    if baseline is None:
        return snapshot_of(proposal.plan)
    activities = baseline.activities.select_related("activity")
    targets = baseline.targets.select_related("indicator")
    return snapshot_of_baseline(baseline, activities, targets)
