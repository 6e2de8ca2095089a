"""Lowering an approved budget line by an amendment of its plan.

``Funding.approved`` is the amount in force. The earlier amounts are in the payloads of the adopted amendments.
"""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.budget_lines import LOWERED_FROM, previewing_amounts, require_amount
from actionplans.dependents import refuse_dependents
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.services.funding import APPROVED, held_all
from actionplans.snapshots import REDUCTIONS, Row
from council.models import Decision
from filing.services import record_change
from persian.numbers import rial

REDUCED = "amount lowered"


@dataclass(frozen=True)
class Reduction:
    decision: Decision
    before: int
    after: int


def reductions_of(fundings: Iterable[Funding]) -> dict[int, list[Reduction]]:
    """The reductions in force, oldest first, by budget line. One query, and none unless a line was lowered."""
    plans = {row.plan_id for row in fundings if row.approved is not None and row.approved < row.pledged}
    if not plans:
        return {}
    amendments = PlanProposal.objects.filter(
        plan__in=plans, payload__has_key=REDUCTIONS, decision__in=Decision.objects.adopted().filter(paper_minutes=None)
    )
    found = defaultdict(list)
    for proposal in amendments.select_related("decision").order_by("decision__recorded_at", "pk"):
        for row in proposal.payload[REDUCTIONS]:
            found[row["id"]].append(Reduction(proposal.decision, row["before"], row["after"]))
    return dict(found)


def amount_on(approved: int, reductions: Sequence[Reduction], day: dt.date) -> int:
    """The amount of an approved line that is in force on a day. ``approved``: its amount after all ``reductions``."""
    lowered = [one.after for one in reductions if one.decision.adopted_on and one.decision.adopted_on <= day]
    return min(lowered, default=reductions[0].before if reductions else approved)


def check_reduction(funding: Funding | None, row: Row) -> None:
    """Raises ValidationError unless the line still has the amount that is lowered, and no more is paid than stays."""
    if funding is None or funding.approved != row["before"]:
        raise ValidationError(_("A budget line has changed since this was proposed. Edit the plan again."))
    paid = funding.approved - funding.left()
    if paid > row["after"]:
        text = _("%(institution)s has already paid %(paid)s. The amount cannot be lower than that.")
        raise ValidationError(text % {"institution": funding.institution, "paid": rial(paid)})


def apply_reductions(plan: ActionPlan, rows: list[Row], decision: Decision, by: User) -> None:
    fundings = {funding.pk: funding for funding in held_all(plan=plan, pk__in=[row["id"] for row in rows])}
    for row in rows:
        check_reduction(fundings.get(row["id"]), row)
        if LOWERED_FROM in row:
            require_amount(fundings[row["id"]], row[LOWERED_FROM], decision)
    for row in rows:
        set_approved(fundings[row["id"]], row["after"])
        record_change(fundings[row["id"]], by=by, old=APPROVED, new=REDUCED, why=decision.number)


def undo_reductions(plan: ActionPlan, rows: list[Row], by: User, why: str) -> None:
    amounts = {row["id"]: row for row in rows}
    fundings = held_all(plan=plan, pk__in=amounts)
    with previewing_amounts(fundings):
        for funding in fundings:
            set_approved(funding, amounts[funding.pk]["before"])
            record_change(funding, by=by, old=REDUCED, new=APPROVED, why=why)


def refuse_reduced(funding: Funding) -> None:
    """A released name for ``refuse_dependents`` of the decision that approved this row."""
    if funding.decision:
        refuse_dependents(funding.decision)


def set_approved(funding: Funding, rials: int) -> None:
    funding.approved = rials
    funding.row_version += 1
    funding.save(update_fields=["approved", "row_version"])
