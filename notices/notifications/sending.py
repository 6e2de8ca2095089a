"""Queuing the messages about a notice, a batch of firms at a time: invitations, then changes or the cancellation."""

from django.db.models import Q
from django.utils import timezone

from members.models import Firm
from notices.domain.audience import eligible_firms, to_write_to
from notices.domain.states import takes_answers
from notices.models import Notice, NoticeStop
from notices.notifications import letters
from post.models import Message
from post.outcome import Outcome


def restart(notice: Notice, limit: int) -> Outcome:
    """After a correction or cancellation of a locked notice: drop what is unsent, and queue the first batch."""
    letters.describing_messages(notice).drop(Message.DropReason.SUPERSEDED)
    notice.told = 0
    notice.told_up_to = 0
    notice.told_at = None
    return queue_batch(notice, limit)


def queue_batch(notice: Notice, limit: int) -> Outcome:
    """Write to the next firms and save the position on the locked notice.

    A firm that knows of the notice gets the change or the cancellation; any other gets the invitation as it is now.
    """
    told = letters.people_told(notice) if notice.row_version else {}
    informed = informed_firms(notice, set(told)) if notice.row_version else set()
    wanted = Q(pk__in=informed)
    if invites_firms(notice):
        invited = to_write_to(notice).filter(is_sample=True) if notice.is_sample else to_write_to(notice)
        wanted |= Q(pk__in=invited.values("pk"))
    firms = list(Firm.objects.filter(wanted, pk__gt=notice.told_up_to).order_by("pk")[:limit])
    outcome = Outcome()
    for kind, group in (  # changes first: whoever also represents an uninformed firm gets one announcement
        (update_kind(notice), [one for one in firms if one.pk in informed]),
        (letters.NEW, [firm for firm in firms if firm.pk not in informed]),
    ):
        if group:
            audience = letters.audience_for(kind, notice, group, told)
            outcome += letters.tell_audience(kind, notice, audience)
            notice.told += len(audience.reached)
    if firms:
        notice.told_up_to = firms[-1].pk
    if len(firms) < limit:
        notice.told_at = timezone.now()
    notice.save(update_fields=["told", "told_up_to", "told_at"])
    return outcome


def invites_firms(notice: Notice) -> bool:
    """Nobody is newly invited to a joint purchase that takes no answers."""
    return takes_answers(notice) if notice.unit and notice.row_version else not notice.is_cancelled


def update_kind(notice: Notice) -> str:
    """What the latest version tells the firms that know of the notice. Only a resumption names no corrected field."""
    if notice.is_cancelled:
        return letters.CANCELLED
    if notice.is_paused:
        return letters.PAUSED
    return letters.CHANGED if notice.corrected else letters.RESUMED


def informed_firms(notice: Notice, told: set[int]) -> set[int]:
    """Firms that got a message or answered. One that unsubscribed hears of changes only if it takes part.

    A firm that has left is told of a cancellation, which clears its calendar, but is not invited to a new date.
    """
    replies = dict(notice.replies.values_list("firm", "is_coming"))
    stopped = set(NoticeStop.objects.values_list("firm", flat=True))
    firms = {firm for firm in told | set(replies) if replies.get(firm) or firm not in stopped} - {notice.from_firm_id}
    return firms if notice.is_cancelled else firms & set(eligible_firms(notice).values_list("pk", flat=True))
