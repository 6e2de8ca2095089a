"""Undo a meeting's last step, with a reason, until its minutes are published."""

from collections.abc import Callable
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from core.refusals import require_reason
from council.models import Decision, Meeting, Minutes
from council.services.locks import hold_meeting
from filing.models import StateChange
from filing.services import move_row
from persian.text import normalise

State = Meeting.State


@transaction.atomic
def take_back_step(*, meeting: Meeting, by: User, why: str) -> Meeting:
    """Confirmed → held → the state before; cancelled → draft. Audited. Raises ValidationError."""
    why = require_reason(normalise(why, one_line=True), _("Give a reason for undoing this."))
    meeting = hold_meeting(meeting)
    if meeting.state == State.PUBLISHED:
        text = _("Published minutes cannot be withdrawn. Make a correction to replace the wrong value.")
        raise ValidationError(text, code="published")
    if meeting.state not in BEFORE:
        text = _("The meeting is “%(state)s”, so there is nothing to undo.")
        raise ValidationError(text % {"state": meeting.get_state_display()}, code="nothing")
    before = BEFORE[meeting.state](meeting, by, why)
    return move_row(meeting, before, by=by, why=why)


def unconfirm(meeting: Meeting, by: User, why: str) -> str:
    """The confirmed document is retained as a withdrawn version."""
    Minutes.objects.filter(meeting=meeting).set_aside(by=by, why=why)
    return State.HELD


def unhold(meeting: Meeting, by: User, why: str) -> str:
    """The meeting's decisions must be revoked first."""
    decided = Decision.objects.filter(agenda_item__meeting=meeting)
    if decided.adopted().exists() or decided.filter(state=Decision.State.REJECTED).exists():
        text = _("This meeting has recorded decisions. Revoke them first.")
        raise ValidationError(text, code="decided")
    lines = StateChange.objects.filter(model=meeting._meta.label_lower, object_key=meeting.key, new=State.HELD)
    old = lines.exclude(old=State.CONFIRMED).order_by("-pk").values_list("old", flat=True).first()
    return old if old in (State.DRAFT, State.CALLED) else State.DRAFT


def uncancel(meeting: Meeting, by: User, why: str) -> str:
    """Back to draft: invitees were told of the cancellation and must be invited again."""
    return State.DRAFT


BEFORE: dict[str, Callable[[Meeting, Any, str], str]] = {
    State.CONFIRMED: unconfirm,
    State.HELD: unhold,
    State.CANCELLED: uncancel,
}
