"""Whether a proposal still holds its linked items. Once it does not, they may be proposed elsewhere."""

from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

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


def still_held(decision: Decision, links: QuerySet[Any], *same: str, waiting: Q | None = None) -> QuerySet[Any]:
    """Those of a proposal's ``links`` that would go with it to another vote.

    A rejected proposal keeps every link as history. It no longer holds an item that a newer link names (``same``: the
    fields that identify the item), or that has stopped ``waiting`` for a decision.
    """
    if decision.state != Decision.State.REJECTED:
        return links
    newer = links.model.objects.filter(pk__gt=OuterRef("pk"), **{name: OuterRef(name) for name in same})
    return links.filter(~Exists(newer), waiting or Q())
