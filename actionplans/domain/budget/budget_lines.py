"""A budget line is what one institution gives to one plan, in one kind and for one purpose.

It is stored as one ``Funding`` row for each decision that added to it. People edit and decide on the sum.
"""

import datetime as dt
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from actionplans.domain.amendments.snapshots import REDUCTIONS, Row
from actionplans.models import Funding, PlanProposal
from council.models import Decision
from filing.audit import dry_run
from persian.direction import reference
from persian.numbers import rial

SAME_LINE = ("institution", "kind", "subject")
RAISED_FROM = "raised_from"  # in a payload's budget row: the line's amount that it adds to
LOWERED_FROM = "lowered_from"  # in a payload's reduction: the line's amount that it takes from
LineKey = tuple[int, int, str, str]


def line_key(funding: Any) -> LineKey:
    """Identify the line of a row, or of one of its historical records."""
    return funding.plan_id, funding.institution_id, funding.kind, funding.subject


def is_same_line(one: Row, other: Row) -> bool:
    return all(one[name] == other[name] for name in SAME_LINE)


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
        name = f"{funding.plan} › {line_name(funding)}"
        dry_run.report(dry_run.Change(_("Budget"), name, rial(before[key]), rial(after[key])))


def line_amounts(fundings: list[Funding]) -> Counter[LineKey]:
    amounts: Counter[LineKey] = Counter()
    for row in Funding.objects.approved().filter(plan__in={row.plan_id for row in fundings}):
        amounts[line_key(row)] += row.approved
    return amounts
