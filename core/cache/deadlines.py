"""The moments at which public pages change although nothing is written."""

import datetime as dt
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

_deadlines: list[tuple[QuerySet[Any], str]] = []


def register(rows: QuerySet[Any], field: str) -> None:
    """A public page compares this date-time field of these rows with the current time. Call it in ``ready()``."""
    _deadlines.append((rows.order_by(field).values_list(field, flat=True), field))


def next_deadline(now: dt.datetime) -> dt.datetime:
    """At the latest the next full hour in Tehran, which covers midnight. One query for each registered field."""
    hour = timezone.localtime(now, timezone.get_default_timezone()).replace(minute=0, second=0, microsecond=0)
    moments: list[dt.datetime] = [hour + dt.timedelta(hours=1)]
    for rows, field in _deadlines:
        moments += rows.filter(**{f"{field}__gt": now})[:1]
    return min(moments)
