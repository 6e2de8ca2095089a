"""The steps of a membership with the days on which they took effect, for staff and for the firm alike."""

import datetime as dt
from dataclasses import dataclass

from members.models import Firm, FirmReview, MembershipGap
from members.services.membership import left_day

Act = FirmReview.Act
JOINING = (Act.APPROVED, Act.ADDED)
MILESTONES = (*JOINING, Act.REJECTED, Act.SUSPENDED, Act.RESUMED, Act.LEFT, Act.REINSTATED, Act.REJOINED, Act.MERGED)
UNDOING = (Act.REOPENED, Act.ADMISSION_UNDONE)


@dataclass(frozen=True)
class Milestone:
    """``gap``: the time without membership that this step ended."""

    step: FirmReview
    day: dt.date
    gap: MembershipGap | None


def list_milestones(firm: Firm) -> list[Milestone]:
    """Newest first, with those of merged records. Joining and leaving dates are the firm's, which staff can correct."""
    steps = list(FirmReview.objects.filter(firm__in=firm.records, act__in=MILESTONES + UNDOING).select_related("by"))
    gaps = {gap.rejoined_on: gap for gap in firm.gaps.all()} if firm.rejoined_on else {}
    joinings = [step for step in steps if step.act in JOINING]
    left_on = left_day(firm)
    found = []
    for step in reversed(steps):
        day = step.day
        gap = gaps.pop(day, None) if step.act in (*JOINING, Act.REJOINED) else None
        if gap:
            left_on = gap.left_on
        if step.act == Act.LEFT and left_on:
            day = left_on
            left_on = None
        if step.act == Act.APPROVED and joinings == [step]:
            day = firm.active_since or day
        found.append(Milestone(step, day, gap))
    return found
