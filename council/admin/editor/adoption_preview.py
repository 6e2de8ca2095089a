"""What adopting a proposal would do, shown on request because it takes a dry run."""

import datetime as dt
from typing import Any

from accounts.models import User
from council import services
from council.models import Decision, Meeting
from filing.audit.dry_run import rehearse


def adoption_preview(meeting: Meeting, key: int | None, user: User) -> dict[str, Any]:
    """Template context. Consensus is assumed unless votes were recorded by name."""
    if not key or meeting.state != Meeting.State.HELD or not user.has_perm("council.adopt_decision"):
        return {}
    decision = Decision.objects.filter(pk=key, agenda_item__meeting=meeting, state=Decision.State.PROPOSED).first()
    if decision is None:
        return {}
    consensus = dict.fromkeys(services.VOTES) | {"by_consensus": True, "taken_at": dt.time(12)}
    votes = None if decision.votes.exists() else consensus
    return {
        "previewed": key,
        "found": rehearse(lambda: services.adopt_decision(decision=decision, by=user, votes=votes)),
    }
