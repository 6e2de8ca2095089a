"""Whether a firm was an active member on the day of an event, whatever it is today."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from core.db.subqueries import one_query_deeper
from members.models import Firm, FirmReview, MembershipGap

Act = FirmReview.Act
ENDS_SUSPENSION = (Act.RESUMED, Act.REJOINED, Act.APPROVED, Act.MERGED)
SUSPENSION_ACTS = (Act.SUSPENDED, *ENDS_SUSPENSION)


@dataclass
class Suspension:
    """``start``: the step that suspended the firm, or its merge with a suspended record.

    ``end``: the step that made it active again, by lifting the suspension, readmitting it or merging it.
    """

    start: FirmReview
    end: FirmReview | None = None

    @property
    def lifting(self) -> FirmReview | None:
        return self.end if self.end and self.end.act == Act.RESUMED else None

    def covers(self, first: dt.date, last: dt.date) -> bool:
        return self.start.day <= first and (self.end is None or self.end.day > last)


def list_suspensions(firm: Firm) -> list[Suspension]:
    """Return them in order. One query, unless the firm's reviews are prefetched."""
    found: list[Suspension] = []
    for step in firm.reviews.all():
        state = find_state_after(step)
        is_open = bool(found) and found[-1].end is None
        if step.act == Act.SUSPENDED or (state == Firm.State.SUSPENDED and not is_open):
            found.append(Suspension(step))
        elif state == Firm.State.ACTIVE and is_open:
            found[-1].end = step
    return found


def find_state_after(step: FirmReview) -> str:
    """Empty for a step that neither begins nor ends a suspension."""
    if step.act == Act.MERGED:
        return str(step.reasons[0])
    if step.act == Act.SUSPENDED:
        return Firm.State.SUSPENDED
    return Firm.State.ACTIVE if step.act in ENDS_SUSPENSION else ""


def active_on(day: Any) -> Q:
    """Neither away nor suspended on ``day``, a date or an expression.

    It ignores the joining date, which is often just the day on which the firm was entered.
    """
    inner = one_query_deeper(day)
    suspensions = FirmReview.objects.with_day().filter(act=Act.SUSPENDED)
    later_steps = FirmReview.objects.with_day().filter(firm=OuterRef("firm"), pk__gt=OuterRef("pk"))
    is_lifted = Exists(later_steps.filter(act__in=ENDS_SUSPENSION, happened_on__lte=one_query_deeper(inner)))
    was_suspended = Q(pk__in=suspensions.filter(~is_lifted, happened_on__lte=inner).values("firm"))
    was_away = Q(pk__in=MembershipGap.objects.filter(left_on__lte=inner, rejoined_on__gt=inner).values("firm"))
    suspended_since = Q(state=Firm.State.SUSPENDED, pk__in=suspensions.filter(happened_on__gt=inner).values("firm"))
    return (Q(state=Firm.State.ACTIVE) | Q(left_on__gt=day) | suspended_since) & ~was_suspended & ~was_away


def active_now_or_on(day: dt.date | None) -> Q:
    return Q(state=Firm.State.ACTIVE) | (active_on(day) if day else Q())


def was_active_on(firm: Firm, day: dt.date) -> bool:
    """False for an erased producer, about whom nothing new is recorded."""
    return not firm.is_erased and Firm.objects.filter(active_on(day), pk=firm.pk).exists()


def members_as_of(day: Any) -> QuerySet[Firm]:
    return Firm.objects.filter(active_on(day), active_since__lte=day)
