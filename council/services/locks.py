"""What is held while something is written under a meeting: its row first, always, so that nobody waits in a circle."""

from django.core.exceptions import ValidationError
from django.db.models import F
from django.utils.translation import gettext as _

from council.models import Decision, Meeting

SETTLED = (Meeting.State.CONFIRMED, Meeting.State.PUBLISHED)  # from here on the minutes stand


def lock(decision, *, while_asked=False):
    """The meeting and the decision, both locked, as they stand now. The meeting always comes first: no deadlock.

    What members are deciding on by mail stays as it was sent, with all that it acts on: only who takes their answers
    says ``while_asked``. Raises ValidationError.
    """
    meeting = Meeting.rows.select_for_update(of=("self",)).select_related("year").get(agenda__decisions=decision)
    decisions = Decision.objects.select_for_update(of=("self",)).select_related("agenda_item__meeting__year")
    decision = decisions.get(pk=decision.pk, agenda_item__meeting=meeting)
    if not while_asked and decision.state == Decision.State.PROPOSED and decision.is_sent_round:
        raise ValidationError(_("Members are voting on this by correspondence, so it cannot be changed."), code="asked")
    return meeting, decision


def raise_version(meeting):
    """Who edits the meeting or anything under it meanwhile sees that it moved on, and writes nothing unseen."""
    Meeting.rows.filter(pk=meeting.pk).update(row_version=F("row_version") + 1)


def hold_meeting(meeting):
    """The meeting as it stands now, its row held until the transaction ends."""
    return Meeting.rows.select_for_update(of=("self",)).select_related("year").get(pk=meeting.pk)


def require_open(meeting):
    """Nothing is written under a meeting whose minutes are closed. Raises ValidationError."""
    if not meeting.is_open:
        raise ValidationError(
            _("The minutes of this meeting are closed and can no longer be edited. Add a correction instead."),
            code="closed",
        )
