"""What people saved directly, read from the historical records of a plan and its rows."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from django.apps import apps

from accounts.models import User
from actionplans.domain.amendments.snapshots import (
    BUDGET,
    MANY_TO_MANY,
    MODELS,
    PLAN,
    Change,
    Row,
    Snapshot,
    diff,
    typed_values,
)
from actionplans.models import ActionPlan

SAME_SAVE = dt.timedelta(seconds=2)  # one save writes several records, which share nothing but user and time


@dataclass
class Edit:
    """One save by one user. ``was_approved``: the council had approved the plan by then."""

    at: dt.datetime
    by: User | None
    was_approved: bool
    before: Snapshot = field(default_factory=dict)
    after: Snapshot = field(default_factory=dict)
    is_creation: bool = False

    @property
    def changes(self) -> list[Change]:
        return diff(self.before, self.after)


@dataclass(frozen=True)
class Version:
    key: str
    record: Any
    values: Row | None


def related_keys(plan: ActionPlan, name: str) -> dict[int, list[int]]:
    """The keys in a many-to-many field, by historical record."""
    model: Any = apps.get_model("actionplans", f"HistoricalActionPlan_{name}")
    column = f"{MODELS[PLAN]._meta.get_field(name).related_model._meta.model_name}_id"
    found = defaultdict(list)
    for record, key in model.objects.filter(actionplan_id=plan.pk).order_by(column).values_list("history_id", column):
        found[record].append(key)
    return found


def versions(plan: ActionPlan) -> Iterator[Version]:
    related = {name: related_keys(plan, name) for name in MANY_TO_MANY}
    for kind, model in MODELS.items():
        records = model.history.filter(**{"id" if kind == PLAN else "plan_id": plan.pk})
        for record in records.select_related("history_user").order_by("history_id"):
            values = typed_values(kind, record)
            if kind == PLAN:
                yield Version(PLAN, record, values | {name: related[name][record.history_id] for name in related})
            else:
                key = f"{kind}:{record.id if kind == BUDGET else record.number}"
                yield Version(key, record, None if record.history_type == "-" else values)


def edits_of(plan: ActionPlan) -> list[Edit]:
    """Oldest first. Six queries."""
    edits: list[Edit] = []
    known: dict[str, Row | None] = {}
    is_approved = False
    last = None
    for version in sorted(versions(plan), key=lambda version: version.record.history_date):
        record = version.record
        key = version.key
        if key == PLAN:
            is_approved = record.approved_by_id is not None
        is_same_author = edits and (edits[-1].by, edits[-1].was_approved) == (record.history_user, is_approved)
        if not is_same_author or record.history_date - last > SAME_SAVE:
            edits.append(Edit(record.history_date, record.history_user, is_approved))
            touched: set[str] = set()
        edit = edits[-1]
        last = record.history_date
        edit.is_creation |= key == PLAN and PLAN not in known
        before = version.values if key == PLAN and PLAN not in known else known.get(key)
        if key not in touched and before is not None:
            edit.before[key] = before
        touched.add(key)
        edit.after.pop(key, None)
        if version.values is not None:
            edit.after[key] = version.values
        known[key] = version.values
    return edits
