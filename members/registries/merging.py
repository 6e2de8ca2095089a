"""What a merge does with each relation to a firm. An app registers a rule for every foreign key to ``Firm``.

``register("app.Model.field", rule)`` in ``AppConfig.ready()``. A merge is refused, and a test fails, while a relation
has no rule or one that cannot work for it (``problems()``).
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from django.db import models
from django.db.models import Q

from accounts.models import User
from filing.append_only import AppendOnlyQuerySet
from members.models import Firm

NO_FIRM = 0  # foreign keys are checked at the commit, so a row can wait here while another takes its place


@dataclass(frozen=True)
class Merge:
    keep: Firm
    duplicate: Firm
    by: User | None = None
    variant: str = ""  # for ``settle``: the chosen key of ``OnePer.variants``


@dataclass(frozen=True)
class Stay:
    """The rows remain with the old record: they are append-only or hashed, or something else rebuilds them."""

    reason: str


@dataclass(frozen=True, kw_only=True)
class Move:
    """The rows go to the surviving record; ``before`` and ``after`` run around that.

    ``is_confidential``: the preview does not say how many there are. It always shows the ``note``.
    """

    is_confidential: bool = False
    note: Any = ""
    before: Callable[[Merge], None] | None = None
    after: Callable[[Merge], None] | None = None


@dataclass(frozen=True, kw_only=True)
class OnePer(Move):
    """A firm has one row for each value of ``fields``, of the rows that match ``among``.

    Of two rows the one with the higher ``rank`` is retained, in a tie that of the surviving record. ``settle(retained,
    other, merge)`` may end or delete the other; if that still clashes, it stays behind. The preview names the conflict
    by ``subject(row, other)``, unless that is empty, and explains it by ``outcome``. Staff choose between the two if
    ``describe(row)`` gives a text for both.

    Where more is at stake than the row, ``variants(row, other)`` gives the choices instead, and none is preselected.
    Each key is the retained row's ID, a colon and any text. ``version(row)`` changes with all that they depend on.
    """

    fields: tuple[str, ...] = ()
    among: Q = field(default_factory=Q)
    rank: Callable[[Any], Any] = lambda _row: 0
    settle: Callable[[Any, Any, Merge], None] | None = None
    subject: Callable[[Any, Any], str] = lambda _row, _other: ""
    describe: Callable[[Any], str] = lambda _row: ""
    outcome: Any = ""
    variants: Callable[[Any, Any], dict[str, str]] | None = None
    version: Callable[[Any], Any] = lambda row: getattr(row, "row_version", 0)


@dataclass(frozen=True)
class Conflict:
    """Two rows of which a firm can have only one. ``rows`` begins with the one that is retained by default."""

    relation: Relation
    rule: OnePer
    rows: tuple[Any, Any]

    @property
    def key(self) -> str:
        return "-".join([self.relation.model._meta.model_name, *sorted(str(row.pk) for row in self.rows)])

    @property
    def subject(self) -> str:
        return self.rule.subject(*self.rows)

    @property
    def options(self) -> list[tuple[str, str]]:
        """What staff choose between; empty if the rule decides."""
        if self.rule.variants:
            return list(self.rule.variants(*self.rows).items())
        found = [(str(row.pk), self.rule.describe(row)) for row in self.rows]
        return found if self.subject and all(text for _key, text in found) else []


@dataclass(frozen=True)
class Relation:
    model: Any
    name: str

    @property
    def label(self) -> str:
        return f"{self.model._meta.label}.{self.name}"

    def of(self, firm: Firm) -> Any:
        return self.model.objects.filter(**{self.name: firm})

    def give(self, row: Any, firm_id: int) -> None:
        self.model.objects.filter(pk=row.pk).update(**{self.name: firm_id})

    def conflicts(self, merge: Merge) -> list[Conflict]:
        rule = RULES[self.label]
        if not isinstance(rule, OnePer):
            return []
        columns = [self.model._meta.get_field(name).attname for name in rule.fields]
        own, theirs = (
            {tuple(getattr(row, name) for name in columns): row for row in self.of(firm).filter(rule.among)}
            for firm in (merge.keep, merge.duplicate)
        )
        pairs = [sorted([own[key], theirs[key]], key=rule.rank, reverse=True) for key in own if key in theirs]
        return [Conflict(self, rule, (first, second)) for first, second in pairs]

    def move(self, merge: Merge, choices: Mapping[str, str]) -> None:
        retained = set()
        for conflict in self.conflicts(merge):
            first, second = conflict.rows
            chosen = choices[conflict.key] if choices.get(conflict.key) in dict(conflict.options) else ""
            if chosen.partition(":")[0] == str(second.pk):
                first, second = second, first
            retained.add(first.pk)
            if conflict.rule.settle:
                conflict.rule.settle(first, second, replace(merge, variant=chosen))
        staying = []
        for conflict in self.conflicts(merge):
            first, second = sorted(conflict.rows, key=lambda row: row.pk not in retained)
            self.give(second, NO_FIRM)
            self.give(first, merge.keep.pk)
            self.give(second, merge.duplicate.pk)
            staying.append(second.pk)
        self.of(merge.duplicate).exclude(pk__in=staying).update(**{self.name: merge.keep.pk})


RULES: dict[str, Stay | Move] = {}


def register(label: str, rule: Stay | Move) -> None:
    RULES[label] = rule


def relations() -> list[Relation]:
    """Every foreign key to a firm, those of many-to-many tables included. Versions of rows are never rewritten."""
    found: list[Any] = [
        one for one in Firm._meta.get_fields(include_hidden=True) if isinstance(one, models.ManyToOneRel)
    ]
    return [Relation(one.related_model, one.field.name) for one in found if one.field.db_constraint]


def moving() -> list[tuple[Relation, Move]]:
    """In the order of registration. Raises LookupError while a relation has no usable rule."""
    if found := problems():
        raise LookupError("; ".join(found))
    by_label = {relation.label: relation for relation in relations()}
    return [(by_label[label], rule) for label, rule in RULES.items() if isinstance(rule, Move)]


def move_all(merge: Merge, choices: Mapping[str, str]) -> None:
    rules = moving()
    for relation, rule in rules:
        if rule.before:
            rule.before(merge)
        relation.move(merge, choices)
    for _relation, rule in rules:
        if rule.after:
            rule.after(merge)


def problems() -> list[str]:
    found = relations()
    unknown = [f"{label} is no relation to a firm" for label in RULES.keys() - {one.label for one in found}]
    return [f"{one.label} {problem}" for one in found if (problem := _problem(one))] + unknown


def _problem(relation: Relation) -> str:
    rule = RULES.get(relation.label)
    meta = relation.model._meta
    if rule is None:
        return "has no rule in members.registries.merging"
    if isinstance(rule, Stay):
        return ""
    if isinstance(relation.model.objects.all(), AppendOnlyQuerySet):
        return "is append-only and must stay"
    unique = [one.fields for one in meta.constraints if isinstance(one, models.UniqueConstraint)]
    unique += [*meta.unique_together, *([(relation.name,)] if meta.get_field(relation.name).unique else [])]
    for others in (set(fields) - {relation.name} for fields in unique if relation.name in fields):
        if not (isinstance(rule, OnePer) and set(rule.fields) <= others):
            return f"needs OnePer(fields={tuple(sorted(others))})"
    return ""


def delete_other(_retained: Any, other: Any, _merge: Merge) -> None:
    """A ``settle`` for rows that say the same."""
    other.delete()
