"""The moments at which public pages change although nothing is written."""

import datetime as dt
from functools import lru_cache
from typing import Any

from django.db import connection
from django.db.models import QuerySet
from django.utils import timezone

from core.db.subqueries import compile_query

HOUR = dt.timedelta(hours=1)
_deadlines: list[tuple[QuerySet[Any], str]] = []


def register(rows: QuerySet[Any], field: str) -> None:
    """A public page compares this date-time field of these rows with the current time. Call it in ``ready()``."""
    _deadlines.append((rows.order_by().values_list(field), field))


def next_deadline(now: dt.datetime) -> dt.datetime:
    """At the latest the next full hour in Tehran, which covers midnight. One query."""
    hour = timezone.localtime(now, timezone.get_default_timezone()).replace(minute=0, second=0, microsecond=0)
    with connection.cursor() as cursor:
        cursor.execute(*deadlines_query(hour))
        moments = [moment.replace(tzinfo=moment.tzinfo or dt.UTC) for (moment,) in cursor]  # SQLite stores no zone
    return min((moment for moment in moments if moment > now), default=hour + HOUR)


@lru_cache(maxsize=1)
def deadlines_query(hour: dt.datetime) -> tuple[str, tuple[Any, ...]]:
    """The SQL for the deadlines of one hour. Every first page after a write runs it."""
    first, *others = [rows.filter(**{f"{field}__range": (hour, hour + HOUR)}) for rows, field in _deadlines]
    return compile_query(first.union(*others).order_by())
