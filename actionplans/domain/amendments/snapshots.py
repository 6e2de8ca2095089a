"""A plan and its rows as plain JSON values, the differences between two such snapshots, and amendment payloads.

A snapshot maps row keys to values: ``plan``, ``activities:2`` (by number), ``budget:17`` (by primary key), and
``activities:new0`` for a row that is not stored yet. A row with ``removed`` set counts as absent.
"""

import datetime as dt
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db import models

from actionplans.domain.defaults import blanks_of
from actionplans.models import ActionPlan, Activity, Baseline, Funding, Indicator
from actionplans.models.plan import right_word
from council.registries.subjects.values import exact

Row = dict[str, Any]
Snapshot = dict[str, Row]

PLAN = "plan"
ACTIVITIES = "activities"
INDICATORS = "indicators"
BUDGET = "budget"
REMOVED = "removed"
REDUCTIONS = "reductions"  # the part of a payload that lowers approved budget lines
REPLACED = "replaced"  # in a payload: the numbers of those reworded indicators that measure something else
REWORDED = "reworded"  # in a payload without that answer: new titles of indicators describe the same measurements
MEANING = ("unit", "unit_en", "title", "title_en")  # the fields that say what an indicator measures
FRESH_START: Row = {"baseline_value": "0", "baseline_on": None, "measure": ""}  # of a replacement indicator
NOT_RECORDED = {"recorded": False}  # a value that an older baseline does not hold
MODELS: dict[str, Any] = {PLAN: ActionPlan, ACTIVITIES: Activity, INDICATORS: Indicator, BUDGET: Funding}
MANY_TO_MANY = ("sections", "partners")
FIELDS = {
    PLAN: (
        "number", "title", "title_en", "objective", "objective_en", "lead", "contact", "weight", "pillar",
        "short_title", "short_title_en", *MANY_TO_MANY, "from_source",
    ),
    ACTIVITIES: (
        "title", "title_en", "start", "finish", "weight", "profile", "done_when", "done_when_en", "responsible",
    ),
    INDICATORS: (
        "title", "title_en", "unit", "unit_en", "baseline_value", "baseline_on", "target", "level", "direction",
        "measure", "is_yearly",
    ),
    BUDGET: ("institution", "kind", "subject", "subject_en", "pledged", "pledged_on"),
}  # fmt: skip


@dataclass(frozen=True)
class Change:
    """One changed value. Without ``field`` a whole row was added (``before`` is None) or removed (``after`` is)."""

    key: str
    field: str
    before: Any
    after: Any
    row: Row

    @property
    def kind(self) -> str:
        return kind_of(self.key)

    def reversed(self) -> Change:
        return Change(self.key, self.field, self.after, self.before, self.row)


def kind_of(key: str) -> str:
    return key.partition(":")[0]


def id_of(key: str) -> int | None:
    """The number or primary key in a row key; None for the plan and for a new row."""
    name = key.partition(":")[2]
    return int(name) if name.isdigit() else None


def in_order(keys: Iterable[str]) -> list[str]:
    """By kind, stored rows first. PostgreSQL does not keep the order of JSON keys."""
    return sorted(keys, key=lambda key: (list(FIELDS).index(kind_of(key)), id_of(key) is None, len(key), key))


def keys_of(snapshot: Snapshot, kind: str) -> list[str]:
    return in_order(key for key in snapshot if kind_of(key) == kind)


def plain(value: Any) -> Any:
    if isinstance(value, dt.date):
        return value.isoformat()
    if isinstance(value, Decimal):
        return exact(value)
    if isinstance(value, models.QuerySet | list):
        return sorted(plain(one) for one in value)
    return value.pk if isinstance(value, models.Model) else value


def typed(kind: str, name: str, value: Any) -> Any:
    """The opposite of ``plain``; related rows stay primary keys."""
    field = MODELS[kind]._meta.get_field(name)
    return value if field.is_relation or value is None else field.to_python(value)


def attributes(kind: str, values: Row) -> Row:
    """Values as model attributes, without many-to-many fields."""
    options = MODELS[kind]._meta
    return {
        options.get_field(name).attname: typed(kind, name, value)
        for name, value in values.items()
        if name in FIELDS[kind] and name not in MANY_TO_MANY
    }


def values_of(kind: str, instance: Any) -> Row:
    """The columns of a row, or those that a historical record or a baseline holds of it."""
    fields = [MODELS[kind]._meta.get_field(name) for name in FIELDS[kind] if name not in MANY_TO_MANY]
    return {field.name: plain(getattr(instance, field.attname)) for field in fields if hasattr(instance, field.attname)}


def typed_values(kind: str, instance: Any) -> Row:
    """``values_of``, with None in place of a default."""
    return values_of(kind, instance) | blanks_of(instance)


def snapshot_of(plan: ActionPlan) -> Snapshot:
    """The plan's columns with its current activities and indicators. Two queries.

    What a draft leaves blank is None.
    """
    read = typed_values if plan.is_draft else values_of
    activities = plan.activities.all() if plan.is_draft else plan.activities.in_newest_baseline()
    found = {PLAN: read(PLAN, plan)}
    for kind, rows in ((ACTIVITIES, activities), (INDICATORS, plan.indicators.current())):
        found |= {f"{kind}:{row.number}": read(kind, row) for row in rows.order_by("number")}
    return found


def snapshot_of_baseline(baseline: Baseline, activities: Iterable[Any], targets: Iterable[Any]) -> Snapshot:
    """What a baseline holds. It replaces ``PlanProposal.before`` where that was not stored yet."""
    words = getattr(baseline, "words", None)
    plan = {name: getattr(words, name, NOT_RECORDED) for name in ("title", "title_en", "objective", "objective_en")}
    found = {PLAN: plan | {"weight": plain(baseline.weight), "lead": NOT_RECORDED}}
    for row in activities:
        values = {name: NOT_RECORDED if one is None else one for name, one in values_of(ACTIVITIES, row).items()}
        values |= {name: right_word(row.activity.slips, name, values[name]) for name in ("title", "title_en")}
        found[f"{ACTIVITIES}:{row.activity.number}"] = values
    for row in targets:
        values = values_of(INDICATORS, row.indicator) | {"target": plain(row.target)}
        found[f"{INDICATORS}:{row.indicator.number}"] = values
    return found


def diff(before: Snapshot, after: Snapshot) -> list[Change]:
    old, new = ({key: row for key, row in rows.items() if not row.get(REMOVED)} for rows in (before, after))
    changes = []
    for key in in_order(old.keys() | new.keys()):
        was, now = old.get(key), new.get(key)
        if was is None or now is None:
            changes.append(Change(key, "", was, now, was or now or {}))
            continue
        names = [name for name in FIELDS[kind_of(key)] if name in was and name in now and was[name] != now[name]]
        changes += [Change(key, name, was[name], now[name], now) for name in names]
    return changes


def known_values(kind: str, values: Row) -> Row:
    return {name: plain(typed(kind, name, value)) for name, value in values.items() if name in FIELDS[kind]}


def amended(snapshot: Snapshot, payload: Row) -> Snapshot:
    """The snapshot as adopting the payload would leave it. Budget lines are rows of their own and are left alone."""
    result = {key: dict(row) for key, row in snapshot.items()}
    result[PLAN] |= known_values(PLAN, payload)
    for kind in (ACTIVITIES, INDICATORS):
        if kind not in payload:
            continue
        staying = {f"{kind}:{row['number']}": row for row in payload[kind] if row.get("number") is not None}
        for key in keys_of(result, kind):
            result[key] |= known_values(kind, staying[key]) if key in staying else {REMOVED: True}
        new_rows = [row for row in payload[kind] if row.get("number") is None]
        for place, row in enumerate(new_rows):
            result[f"{kind}:new{place}"] = values_of(kind, MODELS[kind]()) | known_values(kind, row)
    for number, target in payload.get("targets", {}).items():
        if f"{INDICATORS}:{number}" in result:
            result[f"{INDICATORS}:{number}"]["target"] = exact(target)
    return result


def proposed_changes(before: Snapshot, payload: Row) -> list[Change]:
    """Everything that a payload changes, new and lowered budget lines included."""
    lowered = [
        Change(f"{BUDGET}:{row['id']}", "pledged", row["before"], row["after"], row)
        for row in payload.get(REDUCTIONS, [])
    ]
    lines = [Change(f"{BUDGET}:{row.get('id', 'new')}", "", None, row, row) for row in payload.get(BUDGET, [])]
    return diff(before, amended(before, payload)) + lowered + lines


def changes_wording(change: Change) -> bool:
    """Whether an indicator gets another title or unit. Adding or removing a translation is no such change."""
    return change.kind == INDICATORS and change.field in MEANING and bool(change.before and change.after)


def redefined(before: Snapshot, payload: Row) -> set[int]:
    """The numbers of the indicators that measure something else afterwards, as the amendment's author answered.

    Amendments up to release 0.4.0 hold no answer, and mean what their voters were told.
    """
    if REPLACED in payload:
        return set(payload[REPLACED])
    names = ("unit", "unit_en") if payload.get(REWORDED) else MEANING
    changes = filter(changes_wording, diff(before, amended(before, payload)))
    return {number for one in changes if one.field in names and (number := id_of(one.key))}


def payload_of(before: Snapshot, changes: list[Change]) -> Row:
    """The amendment that makes these changes; see ``services.baselines`` for its format."""
    payload = {change.field: change.after for change in changes if change.kind == PLAN}
    targets = [change for change in changes if change.field == "target"]
    if targets:
        payload["targets"] = {str(id_of(change.key)): change.after for change in targets}
    for kind in (ACTIVITIES, INDICATORS):
        own = [change for change in changes if change.kind == kind and change not in targets]
        rows: Snapshot = {key: {"number": id_of(key)} for key in keys_of(before, kind)}
        for change in own:
            if change.field:
                rows[change.key][change.field] = change.after
            elif change.after is None:
                del rows[change.key]
            else:
                rows[change.key] = {
                    name: one for name in FIELDS[kind] if (one := change.after.get(name)) not in ("", None)
                }
        if own:
            payload[kind] = list(rows.values())
    return payload
