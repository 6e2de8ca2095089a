"""The rule for "in force on a day", for everything that has a start or an end.

A period includes its start. A missing start means "since always" and a missing end "until further notice". An end in
the future has no effect yet, so never test for ``end IS NULL`` or for a state that was set ahead of its day.

``end_included`` says what the end column means: the last day (a seat's ``valid_to``), or the first day or moment that
no longer counts (a plan's ``stopped_on``, a representative's ``left_at``). Dates and datetimes both work.
"""

import datetime as dt

from django.db.models import Q
from django.db.models.expressions import Combinable

Moment = dt.date | Combinable


def in_force(
    day: Moment, *, start: str | None = "valid_from", end: str | None = "valid_to", end_included: bool = True
) -> Q:
    """Filter for rows in force on ``day``. ``start`` and ``end`` are lookups such as ``seat__valid_to``, or None."""
    return in_force_between(day, day, start=start, end=end, end_included=end_included)


def in_force_between(
    first: Moment,
    last: Moment,
    *,
    start: str | None = "valid_from",
    end: str | None = "valid_to",
    end_included: bool = True,
) -> Q:
    """Filter for rows in force on at least one day from ``first`` to ``last``."""
    condition = Q()
    if start:
        condition &= Q(**{f"{start}__isnull": True}) | Q(**{f"{start}__lte": last})
    if end:
        condition &= Q(**{f"{end}__isnull": True}) | Q(**{f"{end}__{'gte' if end_included else 'gt'}": first})
    return condition


def is_in_force(day: dt.date, start: dt.date | None, end: dt.date | None, *, end_included: bool = True) -> bool:
    """``in_force`` for values that are already loaded."""
    return (start is None or start <= day) and not has_ended(day, end, end_included=end_included)


def has_ended(day: dt.date, end: dt.date | None, *, end_included: bool = True) -> bool:
    """Whether a period with this end is over on ``day``."""
    return end is not None and (end < day if end_included else end <= day)
