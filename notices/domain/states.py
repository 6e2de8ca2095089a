"""What can still be done with a notice today."""

import datetime as dt

from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.domain.current_user import AnyUser
from core.db.periods import has_ended
from notices.domain.audience import NEWS_STAY
from notices.models import SEND, Notice
from persian.jalali import today


def takes_answers(notice: Notice) -> bool:
    return not closed_because(notice)


def closed_because(notice: Notice) -> str:
    """Why the notice takes no answer now; empty if it does."""
    if notice.is_cancelled:
        return _("This has been cancelled. Reason: %(why)s") % {"why": notice.why}
    if not (notice.held_on or notice.unit):
        return _("This notice does not need a reply.")
    if notice.is_asker_inactive:
        return _("The firm that proposed this purchase is no longer an active member.")
    if not (notice.is_retrospective or has_ended(today(), notice.last_day or notice.held_on)):
        return ""
    if notice.unit:
        return _("The voting deadline has passed.")
    return _("The deadline for replies has passed. If you would still like to attend, call the secretariat.")


def is_to_come(notice: Notice) -> bool:
    """A gathering until it is over; a joint purchase until it was made."""
    if notice.unit:
        return notice.bought_on is None
    return notice.held_on is not None and not is_over(notice)


def is_over(notice: Notice) -> bool:
    """An invitation without an end time lasts all day. What is entered afterwards needs no times."""
    if notice.held_on != today():
        return notice.held_on is not None and notice.held_on < today()
    if notice.is_retrospective and not notice.ends_at:
        return notice.starts_at is None or has_passed(notice.starts_at)
    return has_passed(notice.ends_at)


def is_too_late_to_invite(notice: Notice) -> bool:
    """For a new notice. If it has begun and names no end, nothing says that anybody could still come."""
    has_begun = notice.held_on == today() and has_passed(notice.starts_at)
    return is_over(notice) or (has_begun and not notice.ends_at)


def has_passed(time: dt.time | None) -> bool:
    return time is not None and time <= timezone.localtime().time()


def is_current(notice: Notice) -> bool:
    """Whether it still concerns its readers, so that it can be corrected and messages about it are worth sending."""
    if notice.is_cancelled or notice.is_asker_inactive:
        return False
    if notice.unit or notice.held_on:
        return is_to_come(notice)
    return not has_ended(today(), notice.last_day) if notice.last_day else notice.sent_at >= timezone.now() - NEWS_STAY


def may_record_past(notice: Notice, user: AnyUser | None) -> bool:
    """The secretariat may enter, correct or withdraw a gathering that is over. That sends no message."""
    return is_over(notice) and not notice.is_cancelled and user is not None and user.has_perm(SEND)


def is_entered_afterwards(notice: Notice, user: AnyUser | None) -> bool:
    """Whether a new notice only records a gathering."""
    return is_too_late_to_invite(notice) and user is not None and user.has_perm(SEND)


def may_postpone(notice: Notice) -> bool:
    """On its own day, a gathering that did not take place can still be moved, and its invitation stays valid."""
    return notice.held_on == today() and not notice.is_retrospective


def explain_not_past(day: dt.date | None) -> str:
    """Why this day is refused for a past gathering."""
    if day == today():
        return _("This gathering is not over yet. Correct its time, or record it once it has ended.")
    return _("Enter a past date. For a coming gathering, send a new invitation.")
