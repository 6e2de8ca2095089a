"""Mails about action items: a week before the last day, the day after it, a month later; then somebody rings.

The clock asks every minute, so what was written already costs nothing: three queries, whatever is open.
"""

import datetime as dt

from django.utils import translation
from django.utils.translation import gettext as _

from council.domain.addresses import absolute
from council.models import ActionItem, Cluster, Seat
from council.notifications.message_kinds import ACTION_ITEM
from persian.jalali import format_day, today
from post.outcome import best_address
from post.services import letter, written
from post.tasks.failed_jobs import write_letters

AHEAD = dt.timedelta(days=7)
MONTH = 30
LETTERS_AFTER = 2  # the last day, and one before it; then somebody rings (``ActionItemQuerySet.to_ring``)
KIND = "action-item"  # how the keys of these letters begin


def remind():
    """What the clock does: write to the owners of items that are due. Safe to run again: each occasion has one key.

    Three queries, and three more when there is something to write.
    """
    day = today()
    letters = due_letters(day)
    there = written(letters)
    missing = [key for key in letters if key not in there]
    cluster = Cluster.objects.first() if missing else None
    write_letters("action items", missing, lambda key: letter_of(key, *letters[key], day, cluster))


def due_letters(day):
    """Whom to write to about which item, by the key of the letter. Two queries.

    Who reported that it is done has done their part: the item waits for who closes it, at the desk.
    """
    items = ActionItem.objects.open().filter(due_on__isnull=False, due_on__lte=day + AHEAD, reported_at__isnull=True)
    items = list(items.select_related("meeting__year").order_by("pk"))
    seats = list(Seat.objects.in_force(day).select_related("user").order_by("pk")) if items else []
    return {key_of(item, seat, day): (item, seat) for item in items for seat in owners_of(item, seats)}


def key_of(item, seat, day):
    """Names the last day too: when it is moved, its owner is told of the new one."""
    return f"{KIND}/{item.pk}/{occasion_of(item, day)}/{item.due_on.isoformat()}/{seat.pk}"


def occasion_of(item, day):
    """Which mail this is: ``ahead``, ``late-0`` the day after, ``late-1`` a month later, the last one.

    A clock that stood still sends the newest one that is due, not all that it missed.
    """
    over = (day - item.due_on).days
    if over <= 0:
        return "ahead"
    return f"late-{min((over - 1) // MONTH, LETTERS_AFTER - 1)}"


def owners_of(item, seats):
    """Of the seats that are held today the one that owns the item, or those that stand for its institution.

    One for each address: who holds two seats of an institution gets one letter.
    """
    theirs = [seat for seat in seats if item.is_owned_by(seat)]
    return list({address_of(seat): seat for seat in reversed(theirs)}.values())[::-1]


def address_of(seat):
    """Of who holds the seat: for a mail, else for a short message; empty where nobody can be reached."""
    user = account_of(seat)
    return best_address([user and user.email, seat.email, user and user.mobile, seat.mobile])


def account_of(seat):
    return seat.user if seat.user_id and seat.user.is_active else None


def letter_of(key, item, seat, day, cluster):
    """The message, not yet written, in the language of its reader; None where nobody can be reached."""
    to = address_of(seat)
    if not to:
        return None
    user = account_of(seat)
    with translation.override(user.language if user else "fa"):
        context = {
            "item": item,
            "person": seat.shown_person,
            "day": format_day(item.due_on),
            "is_late": item.due_on < day,
            "link": absolute("council:desk") if user else "",
            "cluster": cluster,
        }
        subject = _("Action item: %(text)s") % {"text": item.shown_text[:120]}
        cause = {"about": item, "facts": {"seat": seat.pk, "due_on": item.due_on.isoformat()}, "owner": user}
        return letter(to, "council/email/action_item", context, subject=subject, key=key, kind=ACTION_ITEM, **cause)
