"""Who owes a year's dues: a firm that was a member, and not suspended, on at least one day of it."""

import datetime as dt

from django.db.models import Prefetch, QuerySet

from dues.models import FeeSchedule
from members.domain.past_standing import SUSPENSION_ACTS, list_suspensions
from members.models import Firm, FirmReview
from members.services.membership import periods_of
from persian.jalali import today


def is_liable(firm: Firm, schedule: FeeSchedule) -> bool:
    was_member = any(start <= schedule.ends_on and end > schedule.starts_on for start, end in periods_of(firm))
    return was_member and not is_suspended_throughout(firm, schedule)


def is_suspended_throughout(firm: Firm, schedule: FeeSchedule) -> bool:
    """A running year is judged up to today."""
    last = min(schedule.ends_on, today())
    return any(suspension.covers(schedule.starts_on, last) for suspension in list_suspensions(firm))


def is_charged_by_default(firm: Firm, schedule: FeeSchedule) -> bool:
    """A liable firm that has since left or been suspended is charged only if staff select it."""
    return firm.state == Firm.State.ACTIVE and is_liable(firm, schedule)


def joined_on(firm: Firm, schedule: FeeSchedule) -> dt.date | None:
    """When the firm joined, or rejoined if it was away as the year began."""
    back = (gap.rejoined_on for gap in firm.gaps.all() if gap.left_on <= schedule.starts_on < gap.rejoined_on)
    return next(back, firm.active_since)


def count_liable_months(firm: Firm, schedule: FeeSchedule) -> int:
    return schedule.months_from(joined_on(firm, schedule)) if is_liable(firm, schedule) else 0


def with_standing[Rows: QuerySet](rows: Rows, path: str = "") -> Rows:
    """Prefetch what these functions read. ``path`` leads to the firm, as ``firm__`` does."""
    steps = FirmReview.objects.filter(act__in=SUSPENSION_ACTS)
    return rows.prefetch_related(f"{path}gaps", Prefetch(f"{path}reviews", steps))
