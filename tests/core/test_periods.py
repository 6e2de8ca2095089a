"""One rule says what is in force on a day, in a query and in Python alike."""

import datetime as dt

import pytest

from core.db.periods import in_force, in_force_between, is_in_force
from council.models import Seat
from tests.support import build

FIRST, LAST, DAY = dt.date(2024, 4, 1), dt.date(2024, 4, 30), dt.timedelta(days=1)
DAYS = [FIRST - DAY, FIRST, LAST - DAY, LAST, LAST + DAY]


@pytest.mark.parametrize(
    ("end", "end_included", "expected"),
    [
        (LAST, True, [False, True, True, True, False]),
        (LAST, False, [False, True, True, False, False]),
        (None, True, [False, True, True, True, True]),
    ],
)
def test_a_period_counts_from_its_start_to_its_end(db, end, end_included, expected):
    seats = Seat.objects.filter(pk=build.seat(valid_from=FIRST, valid_to=end).pk)

    assert [seats.filter(in_force(day, end_included=end_included)).exists() for day in DAYS] == expected
    assert [is_in_force(day, FIRST, end, end_included=end_included) for day in DAYS] == expected


def test_a_period_counts_in_every_range_that_it_touches(db):
    seats = Seat.objects.filter(pk=build.seat(valid_from=FIRST, valid_to=LAST).pk)
    ranges = [(FIRST - 2 * DAY, FIRST - DAY), (FIRST - DAY, FIRST), (LAST, LAST + DAY), (LAST + DAY, LAST + 2 * DAY)]

    assert [seats.filter(in_force_between(*days)).exists() for days in ranges] == [False, True, True, False]
