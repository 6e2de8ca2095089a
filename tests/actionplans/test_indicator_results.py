"""An indicator has one verified value, wherever it is shown."""

from decimal import Decimal

import pytest

from actionplans.admin.desks.queue import Queue
from actionplans.admin.detail.selectors import indicator_rows
from actionplans.domain.indicators.indicator_results import meets_target, share_of_target, target_is_met, with_verified
from actionplans.domain.indicators.next_indicators import next_start
from actionplans.domain.progress.figures import plan_progress
from actionplans.models import Indicator, Verification
from editions.documents.interim.reading import state_document
from reports.domain.reading.year_results import read_plan_results
from reports.registries.year_counts import counted_years
from tests.reports.build_year import day, small_year
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def test_every_reader_skips_a_returned_reading():
    made = small_year()
    indicator, year = build.indicator(made.one, measure="active-firms"), made.one.year
    build.approve(made.one, made.decision)
    replaced = build.reading(indicator, 20, day(4, 1))
    build.reading(indicator, 35, day(4, 1), verified=30)
    Verification.objects.create(reading=replaced, verdict="verified", value=20, by=made.supervisor)
    build.reading(indicator, 10, day(3, 1), verified=10)
    returned = build.reading(indicator, 90, day(5, 1), verified=90)
    Verification.objects.create(reading=returned, verdict="returned", reason="Wrong", by=made.supervisor)
    assert counted_years().get(pk=year.pk).counted[0]["reading"] == 30
    waiting = build.reading(indicator, 50, day(6, 1))
    assert Queue(year, user=made.supervisor).by_prefix[f"r{waiting.pk}"].before == 30
    assert indicator_rows(made.one)[0]["indicator"].verified == 30
    assert next_start(indicator) == (30, day(4, 1))
    assert read_plan_results([plan_progress(made.one)], year.end)[0].value == 30
    assert state_document(year, year.end)["plans"][0]["indicators"][0]["verified"] == "30.00"
    assert with_verified(Indicator.objects.all(), day(3, 31)).get().verified == 10


@pytest.mark.parametrize(("direction", "met"), [("up", {10, 11}), ("down", {0, 10})])
def test_target_follows_direction(direction, met):
    plan, values = build.plan(), (None, 0, 10, 11)
    for value in values:
        build.reading(build.indicator(plan, target=10, direction=direction), 5, verified=value)
    assert {value for value in values if meets_target(value, Decimal(10), direction)} == met
    assert {row.verified for row in with_verified(Indicator.objects.all()).filter(target_is_met())} == met


@pytest.mark.parametrize(
    ("direction", "start", "target", "value", "share"),
    [
        ("down", 0, 7, 8, None),
        ("down", 0, 7, 6, 100),
        ("down", 11, 7, 8, 75),
        ("down", 11, 7, 12, 0),
        ("up", 2, 10, 12, 120),
        ("up", -9, -5, -6, None),
    ],
)
def test_share_of_target(direction, start, target, value, share):
    indicator = Indicator(direction=direction, baseline_value=Decimal(start), target=Decimal(target))
    assert share_of_target(Decimal(value), indicator) == share
