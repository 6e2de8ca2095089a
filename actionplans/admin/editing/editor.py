"""The edit page as a whole: its forms by section, and what it was opened with."""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.core import signing
from django.http import QueryDict

from actionplans.admin.editing.forms import PlanForm, RowForm, columns_of, typed_total
from actionplans.admin.editing.workspace import APPROVED, PLEDGE_ONLY, STATUS, Mode, can_add_rows
from actionplans.domain.amendments.change_lines import label_of
from actionplans.domain.amendments.snapshots import (
    ACTIVITIES,
    BUDGET,
    FIELDS,
    INDICATORS,
    MODELS,
    PLAN,
    Row,
    Snapshot,
    id_of,
    keys_of,
    values_of,
)
from actionplans.domain.shares import FULL
from actionplans.models import ActionPlan
from core.governance import gettext_lazy as _
from persian.digits import sent_number

MOST_NEW_ROWS = 50
SECTIONS = {
    ACTIVITIES: (_("Activities"), _("Add an activity")),
    INDICATORS: (_("Indicators"), _("Add an indicator")),
    BUDGET: (_("Budget"), _("Add a funder")),
}
DEFAULTS_HINT = _("Blank weights share what is left of 100. A plan without activities is tracked as a whole.")
BUDGET_HINT = _("The council can raise an approved amount, or lower it as far as what has been paid.")


@dataclass(frozen=True)
class Section:
    """``blank`` is the empty row that the script copies, if rows can be added."""

    kind: str
    title: Any
    add: Any
    hint: Any
    headings: list[str]
    rows: list[RowForm]
    blank: RowForm | None


@dataclass(frozen=True)
class Seen:
    """What a form was opened with. It comes back with the form, so that only the user's own changes are applied."""

    mode: Mode
    kinds: list[str]
    snapshot: Snapshot

    def signed(self, plan: ActionPlan) -> str:
        return signing.dumps([self.mode, self.kinds, self.snapshot], salt=f"plan-edit:{plan.pk}", compress=True)

    @classmethod
    def read(cls, text: str, plan: ActionPlan) -> "Seen | None":
        try:
            mode, kinds, snapshot = signing.loads(text, salt=f"plan-edit:{plan.pk}")
        except signing.BadSignature:
            return None
        return cls(Mode(mode), kinds, snapshot)


class Editor:
    """All forms of the page. ``values`` prefills an unbound editor with other values than those that were seen."""

    def __init__(
        self,
        plan: ActionPlan,
        seen: Seen,
        data: QueryDict | None = None,
        values: Snapshot | None = None,
        *,
        may_add_funder: bool = False,
    ) -> None:
        self.may_add_funder = may_add_funder
        self.seen = seen
        self.data = data
        self.start = values or seen.snapshot
        self.token = seen.signed(plan)
        self.form = PlanForm(data, plan=plan, row=self.start[PLAN], mode=seen.mode)
        self.form.is_valid()  # the rows are checked against the chosen year
        self.can_add = seen.mode in (Mode.DRAFT, Mode.AMEND)
        self.rows = {kind: list(self.row_forms(kind)) for kind in seen.kinds}

    def row_forms(self, kind: str) -> Iterator[RowForm]:
        stored = keys_of(self.seen.snapshot, kind)
        keys = stored + [key for key in keys_of(self.start, kind) if key not in stored]
        for place, key in enumerate(keys):
            number = id_of(key) and (place + 1 if kind == BUDGET else id_of(key))
            row = self.start[key]
            if key not in stored:
                row = {name: row[name] for name in (*FIELDS[kind], PLEDGE_ONLY) if name in row}
            yield self.row_form(kind, key, row, place, number)
        blank = 0
        if self.data is not None:
            total = sent_number(self.data.get(f"{kind}-TOTAL_FORMS", "")[:4]) or 0
            blank = total - len(keys) + (self.data.get("add") == kind)
        for place in range(len(keys), len(keys) + min(blank, MOST_NEW_ROWS) * can_add_rows(kind, self.seen.mode)):
            yield self.blank_form(kind, place)

    def row_form(self, kind: str, key: str, row: Row, place: int | str, number: int | None) -> RowForm:
        is_posted = self.data is not None and any(name.startswith(f"{kind}-{place}-") for name in self.data)
        data = self.data if is_posted and isinstance(place, int) else None
        form = RowForm(
            data, prefix=f"{kind}-{place}", kind=kind, key=key, row=row, mode=self.seen.mode, year=self.form.year
        )
        if self.may_add_funder:
            form.offer_new_institution()
        form.name_row(number)
        return form

    def blank_form(self, kind: str, place: int | str) -> RowForm:
        row = values_of(kind, MODELS[kind]())
        if kind == INDICATORS:
            row["direction"] = ""  # it decides what “Met” means, so the model's default is no answer
        form = self.row_form(kind, f"{kind}:added{place}", row, place, None)
        form.empty_permitted = True
        return form

    @property
    def sections(self) -> Iterator[Section]:
        for kind, rows in self.rows.items():
            has_approved = self.can_add and any(form.row.get(STATUS) == APPROVED for form in rows)
            headings = [label_of(kind, name) for name in columns_of(kind, self.seen.mode)]
            blank = self.blank_form(kind, "__prefix__") if can_add_rows(kind, self.seen.mode) else None
            hint = DEFAULTS_HINT if kind == ACTIVITIES and self.seen.mode == Mode.DRAFT else ""
            if rows or blank:
                yield Section(kind, *SECTIONS[kind], BUDGET_HINT if has_approved else hint, headings, rows, blank)

    @property
    def has_stored_rows(self) -> bool:
        return any(keys_of(self.seen.snapshot, kind) for kind in self.rows)

    @property
    def posted_rows(self) -> list[RowForm]:
        return [form for rows in self.rows.values() for form in rows if form.is_bound]

    @property
    def invalid_rows(self) -> list[RowForm]:
        return [form for form in self.posted_rows if form.errors]

    def is_valid(self) -> bool:
        """The rows are always checked, so that the funders they add are known before the page is rendered."""
        return not self.invalid_rows and self.form.is_valid()

    def values(self) -> Snapshot:
        forms_ = [form for form in self.posted_rows if not form.empty_permitted or form.has_changed()]
        rows = {form.key: form.values() for form in forms_ if not (form.empty_permitted and form.is_removed)}
        return self.seen.snapshot | {PLAN: self.form.values()} | rows

    @property
    def total_weight(self) -> Decimal | None:
        rows = [form for form in self.rows.get(ACTIVITIES, []) if "weight" in form.fields and not form.is_removed]
        return typed_total([form["weight"] for form in rows]) if rows else FULL
