"""Bringing a future meeting forward to now."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Meeting
from council.services.invitations import invite
from council.services.locks import hold_meeting
from council.services.meetings import move_meeting
from persian import clock
from persian.jalali import today


def can_hold_today(meeting: Meeting) -> bool:
    """A meeting is numbered within its year, so it cannot be brought into an earlier one."""
    is_planned = meeting.state in (Meeting.State.DRAFT, Meeting.State.CALLED)
    return is_planned and meeting.year.start <= today() < meeting.held_on and not meeting.is_too_early_on(today())


@transaction.atomic
def hold_today(*, meeting: Meeting, by: User) -> Meeting:
    """Move a meeting to this minute, notify those who were invited, and mark it as held. Raises ValidationError."""
    meeting = hold_meeting(meeting)
    if meeting.is_too_early_on(today()):
        raise ValidationError(_("The second call must be on a later date than the first."))
    if not can_hold_today(meeting):
        raise ValidationError(_("Only a meeting planned for a later day of this year can be moved to today."))
    why = f"{meeting.held_on} → {today()}"
    meeting.held_on = today()
    meeting.ends_at = None
    meeting.ended_at = None
    meeting.starts_at = timezone.localtime(clock.now()).time().replace(second=0, microsecond=0)
    meeting.save(update_fields=["held_on", "starts_at", "ends_at", "ended_at"])
    if meeting.state == Meeting.State.CALLED:
        invite(meeting)
    held: Meeting = move_meeting(meeting=meeting, state=Meeting.State.HELD, by=by, why=why)
    held.outcome = meeting.outcome
    return held
