"""A plan's history names the author of a report or verdict by the seat held on that day."""

import datetime as dt
from collections.abc import Iterator

from actionplans.models import IndicatorReading, ProgressEntry, Verification
from council.models import Seat


def find_report_days(seat: Seat) -> Iterator[dt.date]:
    if seat.user_id is None:
        return
    moments = [
        *ProgressEntry.objects.filter(recorded_by=seat.user_id).datetimes("recorded_at", "day"),
        *IndicatorReading.objects.filter(recorded_by=seat.user_id).datetimes("recorded_at", "day"),
        *Verification.objects.filter(by=seat.user_id).datetimes("at", "day"),
    ]
    yield from filter(seat.is_in_force, (moment.date() for moment in moments))
