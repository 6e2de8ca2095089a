"""A plan's state on a day, and its lock during a ballot.

The column ``state`` is "stopped" as soon as a stop is decided, also when it is for a later day. Pages, the API and
permissions therefore ask for the state on a day, never for the column.
"""

import datetime as dt
from functools import cached_property
from typing import Any

from django.db.models import Case, F, Q, Value, When
from django.utils.translation import gettext as _

from core.db.periods import has_ended, in_force
from council.models import ProgramYear
from council.registries import subjects
from persian.jalali import format_day, today

APPROVED = "approved"
RUNNING = "running"
STOPPED = "stopped"
NOT_BEGUN = (ProgramYear.State.PLANNING, ProgramYear.State.APPROVED)


def not_stopped(day: dt.date, prefix: str = "") -> Q:
    """Filter for plans on which no stop has taken effect by ``day``."""
    return in_force(day, start=None, end=f"{prefix}stopped_on", end_included=False)


def running(day: dt.date, prefix: str = "") -> Q:
    """Filter for plans that are running on ``day``, including those that will stop later."""
    has_stop = Q(**{f"{prefix}state": STOPPED, f"{prefix}year__state": ProgramYear.State.RUNNING})
    return Q(**{f"{prefix}state": RUNNING}) | (has_stop & not_stopped(day, prefix))


def state_on(day: dt.date) -> Case:
    """``PlanStateMixin.state_on`` as a database expression."""
    stops_later = Q(not_stopped(day), state=STOPPED)
    return Case(
        When(stops_later & Q(year__state__in=NOT_BEGUN), then=Value(APPROVED)),
        When(stops_later, then=Value(RUNNING)),
        default=F("state"),
    )


class PlanStateMixin:
    pk: Any
    state: Any
    stopped_on: Any
    year: Any

    def is_stopped_on(self, day: dt.date) -> bool:
        return has_ended(day, self.stopped_on, end_included=False)

    def state_on(self, day: dt.date) -> str:
        """The stored state, except that a stop has no effect before its day."""
        if self.state != STOPPED or self.is_stopped_on(day):
            return str(self.state)
        return APPROVED if self.year.state in NOT_BEGUN else RUNNING

    @property
    def current_state(self) -> str:
        return self.state_on(today())

    @property
    def is_in_progress(self) -> bool:
        """Approved or running today."""
        return self.current_state in (APPROVED, RUNNING)

    @property
    def coming_stop(self) -> str:
        """A note on a stop that is decided but not in force yet; otherwise empty."""
        if self.stopped_on is None or self.is_stopped_on(today()):
            return ""
        return _("Will stop on %(day)s") % {"day": format_day(self.stopped_on)}

    @cached_property
    def is_under_ballot(self) -> bool:
        """Whether the council is voting on this plan by mail, so that nothing of it may be edited. One query."""
        return self.pk is not None and subjects.under_ballot(Q(plan_proposals__plan=self.pk)).exists()

    def require_unlocked(self) -> None:
        """Raises ValidationError while the council is voting on this plan by mail."""
        if self.pk is not None:
            subjects.require_unlocked(Q(plan_proposals__plan=self.pk))
