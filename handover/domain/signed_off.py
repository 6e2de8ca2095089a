"""The criteria and scores on which the council signed off the handover."""

import datetime as dt
from decimal import Decimal
from typing import Any

from handover.models import Criterion, HandoverClosing


def read_signed_off_criteria(closing: HandoverClosing | None) -> list[Any] | None:
    """The snapshot's criteria, shaped as ``with_newest()`` gives them. Only their wording is today's. One query.

    None without a snapshot: before the sign-off, and for one that was entered from paper. Do not save the rows.
    """
    if closing is None or closing.decision.paper or "criteria" not in closing.snapshot:
        return None
    current = {row.key: row for row in Criterion.objects.select_related("confirmed_by")}
    return [restore_criterion(facts, current.get(facts["key"]), closing) for facts in closing.snapshot["criteria"]]


def restore_criterion(facts: dict[str, Any], current: Criterion | None, closing: HandoverClosing) -> Any:
    """A criterion that was never assessed may have been deleted since."""
    row: Any = current or Criterion(key=facts["key"], text=facts["text"], is_sample=closing.decision.is_sample)
    row.weight = Decimal(facts["weight"])
    row.must_have = facts["must_have"]
    row.threshold = facts["threshold"]
    row.score = facts["score"]
    row.scored_on = facts["scored_on"] and dt.date.fromisoformat(facts["scored_on"])
    row.was_confirmed = facts["is_confirmed"]
    if not row.was_confirmed or (row.confirmed_by and row.confirmed_by.adopted_on > closing.closed_on):
        row.confirmed_by = None
    return row
