"""Everybody at a firm is notified when a colleague is removed or restored, the colleague included."""

from django.utils.translation import gettext_lazy

from council.domain.addresses import absolute_lazy
from members.domain.recipients import Recipient, Topic, recipient_for, recipients_of
from members.models import Representative
from members.notifications import message_kinds as kinds
from post.models import Message
from post.outcome import Outcome, queue
from post.services import letter


def tell_of_change(row: Representative, *, reason: str) -> Outcome:
    """``row`` was ended by a removal, or created by undoing one."""
    concerned = recipient_for(row.user)
    people = [one for one in recipients_of(row.firm, Topic.MEMBERSHIP) if one.user != row.user]
    is_reachable = bool(row.user.is_active and concerned.address)
    made = [_message(row, one, reason) for one in ([*people, concerned] if is_reachable else people)]
    return queue(made, unreachable=[] if is_reachable else [row.user])


def _message(row: Representative, recipient: Recipient, reason: str) -> Message:
    """It does not name who acted: erasure can blank a message for only one person besides its recipient."""
    is_concerned = recipient.user == row.user
    is_removal = not row.is_current
    subject = {
        (True, True): gettext_lazy("You no longer represent %(firm)s"),
        (True, False): gettext_lazy("You represent %(firm)s again"),
        (False, True): gettext_lazy("%(name)s no longer represents %(firm)s"),
        (False, False): gettext_lazy("%(name)s represents %(firm)s again"),
    }[is_concerned, is_removal]
    has_access = recipient.user is not None and not (is_concerned and is_removal)
    context = {
        "firm": row.firm,
        "name": row.user,
        "reason": reason,
        "is_removal": is_removal,
        "url": absolute_lazy("members:desk_people", row.firm.tracking_code) if has_access else "",
    }
    made: Message = letter(
        recipient,
        "members/email/colleague",
        context,
        subject=subject,
        key=f"firm-colleague/{row.pk}/{'removed' if is_removal else 'restored'}/{recipient.key}",
        kind=kinds.REMOVED if is_concerned and is_removal else kinds.COLLEAGUES,
        about=row,
        facts={"firm": row.firm_id},
        author=row.user,
    )
    return made
