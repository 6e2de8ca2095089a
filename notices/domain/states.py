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
    if not has_ended(today(), notice.last_day or notice.held_on):
        return ""
    if notice.unit:
        return _("The voting deadline has passed.")
    return _("The deadline for replies has passed. If you would still like to attend, call the secretariat.")


def is_to_come(notice: Notice) -> bool:
    """A gathering until its day is over; a joint purchase until it was made."""
    if notice.unit:
        return notice.bought_on is None
    return notice.held_on is not None and notice.held_on >= today()


def is_current(notice: Notice) -> bool:
    """Whether it still concerns its readers, so that it can be corrected and messages about it are worth sending."""
    if notice.is_cancelled or notice.is_asker_inactive:
        return False
    if notice.unit or notice.held_on:
        return is_to_come(notice)
    return not has_ended(today(), notice.last_day) if notice.last_day else notice.sent_at >= timezone.now() - NEWS_STAY


def may_record_past(notice: Notice, user: AnyUser | None) -> bool:
    """The secretariat may enter, correct or withdraw a gathering whose day is over. That sends no message."""
    is_over = notice.held_on is not None and notice.held_on < today()
    return is_over and not notice.is_cancelled and user is not None and user.has_perm(SEND)


def explain_not_past(day: dt.date | None) -> str:
    """Why this day is refused for a past gathering. An invitation to today's would go out after it was held."""
    if day == today():
        return _("A gathering can be recorded once its day is over. Enter today’s gathering tomorrow.")
    return _("Enter a past date. For a coming gathering, send a new invitation.")
