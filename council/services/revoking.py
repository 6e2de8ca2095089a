"""Taking an adopted decision back, before its minutes are published: a row of its own, and each effect undone."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from council import effects
from council.models import ActionItem, Decision, Meeting, Revocation
from council.services.followups import close_action_item
from council.services.locks import lock, raise_version
from filing.services import record_change
from persian.direction import reference
from persian.text import normalise

REVOKED = "taken back"


@transaction.atomic
def revoke_decision(*, decision: Decision, by: Any, why: str) -> Revocation:
    """The decision did not hold: everything that it did is put back, or nothing is. Raises ValidationError.

    The decision itself never changes and keeps its number. Its meeting is held first, so the minutes are confirmed or
    published either before, and refuse this, or afterwards, and tell it. What follows from it as action items is called
    off.
    """
    meeting, decision = lock(decision)
    require_revocable(meeting, decision)
    revocation = Revocation(decision=decision, reason=normalise(why), by=by)
    revocation.full_clean()
    revocation.save(force_insert=True)  # first, so that whoever undoes something sees the world without the decision
    effects.undo_all(decision, by, revocation.reason)
    for item in ActionItem.objects.open().filter(decision=decision).order_by("pk"):
        note = _("Decision %(number)s was revoked.") % {"number": reference(decision.number)}
        close_action_item(item=item, state=ActionItem.State.CANCELLED, by=by, note=note)
    raise_version(meeting)
    record_change(decision, by=by, old=Decision.State.ADOPTED, new=REVOKED, why=revocation.reason)
    return revocation


def require_revocable(meeting: Meeting, decision: Decision) -> None:
    """Only an adopted decision, once, on which no later one rests, and not after its minutes were closed."""
    if not decision.is_in_force:
        raise ValidationError(_("Only an adopted decision can be revoked, and only once."), code="decided")
    if decision.source_id:
        raise ValidationError(_("This decision was reported by a source and must stay as reported."), code="reported")
    if meeting.state == Meeting.State.PUBLISHED:
        text = _("The minutes have been published, so this decision can be superseded only by a later one.")
        raise ValidationError(text, code="published")
    if meeting.state == Meeting.State.CONFIRMED:
        text = _("The minutes have been finalised. Reopen them first, then revoke the decision.")
        raise ValidationError(text, code="confirmed")
    later = Meeting.objects.published().filter(held_on__gte=decision.adopted_on)
    if meeting.is_between and later.exists():
        text = _(
            "Minutes of a meeting have since been published, so this decision can be superseded only by a later one."
        )
        raise ValidationError(text, code="published")
    newer = decision.superseded_by.adopted().first()
    if newer is not None:
        text = _("Decision %(number)s superseded this one. Revoke that decision first.")
        raise ValidationError(text % {"number": reference(newer.number)}, code="superseded")
