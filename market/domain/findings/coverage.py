"""Since when approved plans address a finding. Works on loaded rows and runs no queries."""

import datetime as dt
from collections.abc import Iterable, Sequence

from core.db.periods import is_in_force
from council.models import Decision
from market.models import FindingPlan

Period = tuple[dt.date, dt.date | None]


def addressed_since(
    links: Iterable[FindingPlan], *, accepted_on: dt.date, day: dt.date, without: Decision | None = None
) -> dt.date | None:
    """The first day of the unbroken run of days, up to ``day``, on which some plan was in force; None if none is now.

    ``links`` need ``plan__approved_by`` and ``plan__year``. ``without`` is a decision that is being revoked: its
    approvals and stops are ignored.
    """
    periods = [period for link in links if (period := period_of(link, accepted_on, day, without))]
    running = [start for start, end in periods if is_in_force(day, start, end, end_included=False)]
    if not running:
        return None
    since = min(running)
    for start, end in sorted(periods, key=lambda period: period[0], reverse=True):
        if start < since and (end is None or since <= end):
            since = start
    return since


def period_of(link: FindingPlan, accepted_on: dt.date, day: dt.date, without: Decision | None) -> Period | None:
    plan = link.plan
    ignored = without.pk if without else 0
    if plan.approved_by is None or plan.approved_by_id == ignored:
        return None
    start = min(day, max(accepted_on, link.linked_on, plan.approved_by.adopted_on or accepted_on))
    end = None if plan.stopped_by_id == ignored else plan.stopped_on
    if end is None and plan.year.was_closed:
        end = plan.year.end + dt.timedelta(days=1)
    return start, end


def last_addressed_since(links: Sequence[FindingPlan], *, accepted_on: dt.date, day: dt.date) -> dt.date | None:
    """As ``addressed_since``; if all plans have ended with their years, the day from which the first addressed it."""
    periods = [period_of(link, accepted_on, day, None) for link in links if not link.plan.stopped_on]
    first = min((period[0] for period in periods if period), default=None)
    return addressed_since(links, accepted_on=accepted_on, day=day) or first
