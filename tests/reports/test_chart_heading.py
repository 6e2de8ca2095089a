"""The heading of a year's chart follows the rule for status."""

import datetime as dt
from decimal import Decimal
from types import SimpleNamespace

import pytest

from editions.domain.released.chart import ProgressChart, Totals
from reports.domain.wording.words import Words


@pytest.mark.parametrize(
    ("verified", "heading"),
    [
        (("19.5", "39", "57"), "Work is on track, within 3.0 points of the plan"),
        (("20", "40", "59.99"), "Work is on track"),
        (("19.5", "30", "50"), "Work has been behind schedule since 20 August 2024 and is 10.0 points short"),
    ],
)
def test_work_on_track_is_not_behind(english, verified, heading):
    series = [
        SimpleNamespace(day=dt.date(2024, month, 20), planned=Decimal(planned), verified=Decimal(value))
        for month, planned, value in zip((6, 8, 10), (20, 40, 60), verified, strict=True)
    ]
    last = series[-1]
    totals = Totals(last.verified, last.planned, has_verification=True, is_final=False, update_overdue=False)
    assert ProgressChart(None, last.day, series, Words("en"), figures=totals).heading() == heading
