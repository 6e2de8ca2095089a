"""A budget line is what one institution gives to one plan, in one kind and for one purpose.

It is stored as one ``Funding`` row for each decision that added to it. People edit and decide on the sum.
"""

import datetime as dt
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from actionplans.domain.amendments.snapshots import BUDGET, REDUCTIONS, Change, Row
from actionplans.domain.budget.line_history import LineKey, line_key
from actionplans.domain.budget.money import Sums, grouped
from actionplans.models import Funding, PlanProposal
from actionplans.models.funding import SAME_LINE
from council.models import Decision
from filing.audit import dry_run
from persian.direction import join_path, reference
from persian.numbers import rial

RAISED_FROM = "raised_from"  # in a payload's budget row: the line's amount that it adds to
LOWERED_FROM = "lowered_from"  # in a payload's reduction: the line's amount that it takes from
LINE = "line"  # in a payload's reduction, since 0.11.0: the key of the line's first row


@dataclass(frozen=True)
class BudgetLine:
    """The approved rows of a line, or a pledge. ``increases``: the rows that await a decision to raise it."""

    rows: list[Any]  # annotated by ``with_paid()``
    increases: list[Funding]

    @property
    def funding(self) -> Any:
        """The first row, which names the line and identifies it in URLs and forms."""
        return self.rows[0]

    @property
    def amount(self) -> int:
        return sum(row.pledged if row.is_open else row.approved for row in self.rows)

    @property
    def paid(self) -> int:
        return sum(row.paid for row in self.rows)

    @property
    def outstanding(self) -> int:
        return sum(row.approved - row.paid for row in self.rows if row.approved and not row.ended_on)

    @property
    def stopped(self) -> list[tuple[Funding, int]]:
        """Each row whose payments are stopped, with its unpaid amount."""
        return [(row, row.approved - row.paid) for row in self.rows if row.ended_on and row.paid < row.approved]


def group_lines(fundings: Iterable[Funding]) -> list[BudgetLine]:
    lines = []
    for _key, rows in grouped(fundings, lambda row: row if row.is_open and row.raised_from is None else line_key(row)):
        approved = [row for row in rows if not row.is_open]
        pending = [row for row in rows if row.is_open]
        lines.append(BudgetLine(approved, pending) if approved else BudgetLine(pending, []))
    return lines


def sum_paid(lines: Iterable[BudgetLine]) -> Sums:
    """Only what was paid, with its parts in cash and in kind."""
    paid: Counter[str] = Counter()
    for line in lines:
        paid[line.funding.kind] += line.paid
    return Sums(paid=paid.total(), paid_cash=paid[Funding.Kind.CASH], paid_in_kind=paid[Funding.Kind.IN_KIND])


def is_same_line(one: Row, other: Row) -> bool:
    return all(one[name] == other[name] for name in SAME_LINE)


def line_changes(payload: Row) -> list[Change]:
    """Each line of an amendment with its whole amount, as it stood when the amendment was proposed."""
    cuts: dict[tuple[int, ...], Change] = {}
    for row in payload.get(REDUCTIONS, []):
        whole = row.get(LOWERED_FROM, row["before"])
        key = (row["id"],) if row["before"] == whole else (row["institution"], whole, row.get(LINE, 0))
        left = cuts[key].after if key in cuts else whole
        cuts[key] = Change(BUDGET, "pledged", whole, left - row["before"] + row["after"], row)
    changes = list(cuts.values())
    for row in payload.get(BUDGET, []):
        if (whole := row.get(RAISED_FROM)) is None:
            changes.append(Change(BUDGET, "", None, row, row))
        else:
            changes.append(Change(BUDGET, "pledged", whole, whole + row["pledged"], row))
    return changes


def line_name(funding: Funding) -> str:
    return " · ".join(filter(None, [str(funding.institution), funding.shown_subject]))


def approved_rows(funding: Funding) -> QuerySet[Funding]:
    same = {name: getattr(funding, name) for name in SAME_LINE}
    rows: QuerySet[Funding] = Funding.objects.approved().filter(plan=funding.plan_id, **same)
    return rows


def decisions_on(funding: Funding) -> set[Decision]:
    """The decisions in force that added to this row's line or lowered it."""
    rows = approved_rows(funding).select_related("decision").in_bulk()
    cuts = PlanProposal.objects.filter(
        plan=funding.plan_id, payload__has_key=REDUCTIONS, decision__in=Decision.objects.adopted()
    ).select_related("decision")
    lowering = {cut.decision for cut in cuts if any(row["id"] in rows for row in cut.payload[REDUCTIONS])}
    return lowering | {row.decision for row in rows.values() if row.decision}


def require_amount(funding: Funding, rials: int, decision: Decision) -> None:
    """Refuse to raise or lower a line unless it stands at ``rials``, both now and on the decision's date."""
    if sum(row.approved or 0 for row in approved_rows(funding).exclude(decision=decision)) != rials:
        raise ValidationError(_("A budget line has changed since this was proposed. Edit the plan again."))
    for other in decisions_on(funding):
        if (other.adopted_on or dt.date.min) > (decision.adopted_on or dt.date.max):
            text = _(
                "Decision %(number)s changed this budget line on a later date. Move the proposal to a later meeting."
            )
            raise ValidationError(text % {"number": reference(other.number)}, code="order")


@contextmanager
def previewing_amounts(fundings: list[Funding]) -> Iterator[None]:
    """Tell a dry run how the block changes the amounts of these rows' lines."""
    before = line_amounts(fundings)
    yield
    after = line_amounts(fundings)
    for key, funding in {line_key(row): row for row in fundings}.items():
        name = join_path(funding.plan, line_name(funding))
        dry_run.report(dry_run.Change(_("Budget"), name, rial(before[key]), rial(after[key])))


def line_amounts(fundings: list[Funding]) -> Counter[LineKey]:
    amounts: Counter[LineKey] = Counter()
    for row in Funding.objects.approved().filter(plan__in={row.plan_id for row in fundings}):
        amounts[line_key(row)] += row.approved
    return amounts
