"""Find or create the proposed decision that an amendment or a stop goes to."""

import datetime as dt
from dataclasses import dataclass

from django.core.exceptions import ValidationError

from core.governance import gettext as _
from council.models import Decision, Meeting
from council.services import add_meeting, add_proposal, lock, propose_by_mail


@dataclass(frozen=True, kw_only=True)
class AgendaChoice:
    """Where a proposal goes. Exactly one attribute is set."""

    decision_id: int | None = None
    meeting_id: int | None = None
    new_meeting_on: dt.date | None = None
    by_mail: bool = False


def get_or_create_decision(choice: AgendaChoice, texts: dict[str, str]) -> Decision:
    """Return the chosen proposal, or a new one with these texts. Its meeting is locked in the caller's transaction."""
    if choice.decision_id is not None:
        return lock_decision(choice.decision_id)
    if choice.by_mail:
        return propose_by_mail(**texts)
    if choice.new_meeting_on:
        meeting = add_meeting(held_on=choice.new_meeting_on)
    else:
        meeting = Meeting.objects.get(pk=choice.meeting_id)
    return add_proposal(meeting=meeting, **texts)


def lock_decision(pk: int) -> Decision:
    found = Decision.objects.filter(pk=pk).first()
    if found is None:
        raise ValidationError(_("The council is no longer deciding on this proposal."))
    decision: Decision = lock(found)[1]
    return decision
