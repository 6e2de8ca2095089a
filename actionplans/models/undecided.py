"""Whether a proposal still holds its linked items. Once it does not, they may be proposed elsewhere."""

from django.db.models import Q

from council.models import Decision, Meeting

NOT_CANCELLED = [state for state in Meeting.State if state != Meeting.State.CANCELLED]


def undecided(prefix: str = "decision__") -> Q:
    """Filter for proposals that the council can still vote on: not those of a cancelled meeting."""
    return Q(**{f"{prefix}state": Decision.State.PROPOSED, f"{prefix}agenda_item__meeting__state__in": NOT_CANCELLED})


def is_undecided(decision: Decision | None) -> bool:
    """``undecided`` for one proposal."""
    if decision is None or decision.state != Decision.State.PROPOSED:
        return False
    return decision.agenda_item.meeting.state in NOT_CANCELLED
