"""Undoing the cancellation of a gathering or joint purchase, or a purchase's recorded outcome."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from core.refusals import require_reason
from filing.services import move_row, record_change
from notices.domain.states import is_current
from notices.models import SEND, Notice
from notices.notifications import letters, message_kinds, sending
from notices.services import AT_A_TIME, lock_notice, others_in
from notices.services.buying import BOUGHT
from post.audience import messages_about
from post.models import Message
from post.outcome import Outcome


@transaction.atomic
def reopen_notice(*, notice: Notice, why: str, by: User) -> Outcome:
    """Replies stay valid, and those who were told are told again. Raises ValidationError."""
    notice = lock_notice(notice)
    if not (notice.is_cancelled or notice.bought_on):
        raise ValidationError(_("This is already open."), code="open")
    why = require_reason(why)
    is_office_correction = notice.bought_on and by.has_perm(SEND)
    if notice.is_asker_inactive and not is_office_correction:
        raise ValidationError(_("The firm that proposed this purchase is no longer an active member."), code="inactive")
    messages_about(notice, [message_kinds.CANCELLATION, message_kinds.PURCHASE]).drop(Message.DropReason.SUPERSEDED)
    notice.changed_at = timezone.now()
    return undo_cancellation(notice, why, by) if notice.is_cancelled else undo_purchase(notice, why, by)


def undo_cancellation(notice: Notice, why: str, by: User) -> Outcome:
    """A past gathering is restored without messages, so that its attendance can be recorded."""
    move_row(notice, Notice.State.SENT, by=by, why=why, corrected="", is_paused=False, told_at=notice.changed_at)
    notice.why = ""
    notice.save(update_fields=["why", "changed_at"])
    return sending.restart(notice, AT_A_TIME) if is_current(notice) else Outcome()


def undo_purchase(notice: Notice, why: str, by: User) -> Outcome:
    participants = list(others_in(notice))
    notice.bought = ""
    notice.bought_on = None
    notice.price = None
    notice.row_version += 1
    notice.save(update_fields=["bought", "bought_on", "price", "row_version", "changed_at"])
    notice.replies.update(is_left_out=False)
    record_change(notice, by=by, old=BOUGHT, new=notice.state, why=why)
    return letters.tell_firms(letters.REOPENED, notice, participants)
