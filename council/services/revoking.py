"""Revoke an adopted decision and undo its effects, before its minutes are published."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from core.refusals import BlockedError
from council.domain.proposal_links import item_url, revocation_url
from council.models import ActionItem, Decision, Meeting, Revocation
from council.registries import effects
from council.services.followups import close_action_item
from council.services.locks import lock, raise_version
from filing.services import record_change
from persian.direction import reference
from persian.text import normalise

REVOKED = "taken back"


@transaction.atomic
def revoke_decision(*, decision: Decision, by: User, why: str) -> Revocation:
    """Undo all of a decision's effects atomically and cancel its action items. Raises ValidationError.

    The decision is unchanged and keeps its number. The meeting is locked first, so a concurrent confirmation of the
    minutes either blocks the revocation or includes it.
    """
    meeting, decision = lock(decision)
    require_revocable(meeting, decision)
    revocation = Revocation(decision=decision, reason=normalise(why), by=by)
    revocation.full_clean()
    revocation.save(force_insert=True)  # first, so that undo handlers see the decision as revoked
    effects.undo_all(decision, by, revocation.reason)
    for item in ActionItem.objects.open().filter(decision=decision).order_by("pk"):
        note = _("Decision %(number)s was revoked.") % {"number": reference(decision.number)}
        close_action_item(item=item, state=ActionItem.State.CANCELLED, by=by, note=note)
    raise_version(meeting)
    record_change(decision, by=by, old=Decision.State.ADOPTED, new=REVOKED, why=revocation.reason)
    return revocation


def require_revocable(meeting: Meeting, decision: Decision) -> None:
    """Require a decision in force, with no dependent later decision and with open minutes."""
    if not decision.is_in_force:
        raise ValidationError(_("Only an adopted decision can be revoked, and only once."), code="decided")
    if decision.source_id:
        raise ValidationError(_("This decision was reported by a source and must stay as reported."), code="reported")
    if meeting.state == Meeting.State.PUBLISHED:
        text = _("The minutes have been published, so this decision can be superseded only by a later one.")
        raise ValidationError(text, code="published")
    if meeting.state == Meeting.State.CONFIRMED:
        text = _("The minutes have been finalised. Reopen them first, then revoke the decision.")
        raise BlockedError(text, url=item_url(decision.agenda_item), code="confirmed")
    later = Meeting.objects.published().filter(held_on__gte=decision.adopted_on)
    if meeting.is_between and not decision.paper and later.exists():
        text = _(
            "Minutes of a meeting have since been published, so this decision can be superseded only by a later one."
        )
        raise ValidationError(text, code="published")
    newer = decision.superseded_by.adopted().first()
    if newer is not None:
        text = _("Decision %(number)s superseded this one. Revoke that decision first.")
        raise BlockedError(text % {"number": reference(newer.number)}, url=revocation_url(newer), code="superseded")
