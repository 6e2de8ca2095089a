"""A finding is offered for closing only while no waiting report contradicts its plan's result."""

import pytest

from market.services.proofs import ready_to_close
from persian.jalali import today
from tests.market import build_findings as make
from tests.reports.build_year import evidence
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("waiting", "is_ready"), [(100, True), (70, False)])
def test_waiting_reports_must_agree(waiting, is_ready):
    by_activity, plan = make.addressed()
    by_reading, other = make.addressed()
    entry = make.entry(plan)
    reading = make.reading(other)

    build.entry(entry.activity, waiting, entry.as_of, fall_reason="دوباره‌کاری")
    build.reading(reading.indicator, waiting, reading.as_of)

    assert set(ready_to_close()) == ({by_activity, by_reading} if is_ready else set())


@pytest.mark.parametrize("is_minimum", [False, True])
def test_minimum_proves_no_upper_limit(is_minimum):
    finding, plan = make.addressed()
    indicator = build.indicator(plan, direction="down")
    reading = build.reading(indicator, 5, today(), verified=5, is_minimum=is_minimum)
    evidence(None, build.user(), reading=reading)

    assert (finding in ready_to_close()) != is_minimum
